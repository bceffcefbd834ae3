import { formatTrialCommands } from './command-lines.ts';
import type { Trial } from './questions.ts';
import './commands.css';

/** Shows the shell commands that reproduce a trial's results. */
export function Commands({ trial }: { trial: Trial }) {
  return (
    <>
      {formatTrialCommands(trial).map((command) => (
        <pre key={command} class="command">
          {command.split(/(?<= )(?=--)/).map((flag) => (
            <span key={flag}>{flag}</span>
          ))}
        </pre>
      ))}
    </>
  );
}
