import { useMemo, useState } from 'preact/hooks';
import { useServer } from '../../calls/server.ts';
import { Name } from '../../name.tsx';
import { TokenField } from '../../token-field.tsx';
import { type Asked, useCheck, useSubmit } from './check.ts';
import { fileCommand } from './command.ts';
import { Equivalent } from './equivalent.tsx';
import { type GraphChoice, graphParam } from './form.ts';
import { type GraphOptions, missingGraphs } from './graph/graph-options.ts';
import { Outcome } from './outcome.tsx';
import { type Given, LARGEST_FILES } from './use-contents.ts';

/**
 * Runs the Simulation resources in the opened files. Their graphs may come from the files, the examples or stored
 * simulations.
 */
export function PlayFiles({ given, options }: { given: readonly Given[]; options: GraphOptions }) {
  const { value: server } = useServer();
  const [token, setToken] = useState('');
  const { isStarting, refusalOf, start } = useSubmit(token);
  const missing = useMemo(
    () =>
      missingGraphs(
        given.map(({ contents }) => contents),
        options,
      ),
    [given, options],
  );
  const isLarge = given.reduce((sum, { size }) => sum + size, 0) > LARGEST_FILES;
  const mayStart = (server?.mayStart ?? false) && !isLarge;
  const asked = useMemo(() => askedOf(given, missing), [given, missing]);
  const checked = useCheck(mayStart ? asked : null, token);
  const shown = refusalOf(asked) ?? checked;
  const canStart = mayStart && (checked.answer?.jobs.length ?? 0) > 0;
  return (
    <section aria-label="Simulations in your files">
      {missing.length > 0 && (
        <p>
          Additional graphs that these Simulations select:{' '}
          {missing.map((graph) => (
            <span key={graphParam(graph)}>
              <Name text={graph.name} /> ({graph.kind === 'example' ? 'an example' : 'stored'}){' '}
            </span>
          ))}
        </p>
      )}
      {isLarge && (
        <p class="wrong">
          The files are too large to upload (limit: {LARGEST_FILES / 2 ** 20} MiB). Run the command
          below instead.
        </p>
      )}
      <Outcome checked={shown} problems={shown.problems} unfinished={false} />
      {mayStart && (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            if (canStart && !isStarting) void start(asked);
          }}
        >
          <TokenField onChange={setToken} />
          <button type="submit" class="main" disabled={!canStart || isStarting}>
            {isStarting ? 'Starting…' : 'Start'}
          </button>
        </form>
      )}
      <Equivalent
        title="Command line"
        text={fileCommand(
          given.map(({ name }) => name),
          missing,
        )}
      />
    </section>
  );
}

function askedOf(given: readonly Given[], missing: readonly GraphChoice[]): Asked {
  return {
    files: given.map(({ name, content }) => ({ name, content })),
    examples: missing.filter(({ kind }) => kind === 'example').map(({ name }) => name),
    graphs: missing.flatMap((graph) =>
      graph.kind === 'stored' ? [{ folder: graph.folder, graph: graph.name }] : [],
    ),
  };
}
