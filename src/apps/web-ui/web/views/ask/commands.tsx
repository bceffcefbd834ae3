import { formatLineupCommands } from './command-lines.ts';
import type { Lineup } from './questions.ts';
import './commands.css';

/** Shows the shell commands that reproduce a lineup's results. */
export function Commands({ lineup }: { lineup: Lineup }) {
  return (
    <>
      {formatLineupCommands(lineup).map((command) => (
        <pre key={command} class="command">
          {command.split(/(?<= )(?=--)/).map((flag) => (
            <span key={flag}>{flag}</span>
          ))}
        </pre>
      ))}
    </>
  );
}
