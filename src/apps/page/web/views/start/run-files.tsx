import { useMemo, useState } from 'preact/hooks';
import { useServer } from '../../calls/server.ts';
import { Name } from '../../name.tsx';
import { TokenField } from '../../token-field.tsx';
import { type StartRequest, useCheck, useSubmit } from './check.ts';
import { fileCommand } from './command.ts';
import { Equivalent } from './equivalent.tsx';
import { type GraphChoice, graphParam } from './form.ts';
import { type GraphOptions, missingGraphs } from './graph/graph-options.ts';
import { Outcome } from './outcome.tsx';
import { MAX_UPLOAD_BYTES, type OpenedFile } from './use-contents.ts';

/**
 * Runs the Simulation resources in the opened files. Their graphs may come from the files, the examples or stored
 * simulations.
 */
export function RunFiles({
  given,
  options,
}: {
  given: readonly OpenedFile[];
  options: GraphOptions;
}) {
  const { value: server } = useServer();
  const [token, setToken] = useState('');
  const { isStarting, getRejection, start } = useSubmit(token);
  const missing = useMemo(
    () =>
      missingGraphs(
        given.map(({ contents }) => contents),
        options,
      ),
    [given, options],
  );
  const isLarge = given.reduce((sum, { size }) => sum + size, 0) > MAX_UPLOAD_BYTES;
  const mayStart = (server?.mayStart ?? false) && !isLarge;
  const startRequest = useMemo(() => createStartRequest(given, missing), [given, missing]);
  const checked = useCheck(mayStart ? startRequest : null, token);
  const shown = getRejection(startRequest) ?? checked;
  const canStart = mayStart && (checked.answer?.jobs.length ?? 0) > 0;
  return (
    <section aria-label="Simulations in your files">
      {missing.length > 0 && (
        <p>
          These Simulations also use graphs that are not in your files:{' '}
          {missing.map((graph) => (
            <span key={graphParam(graph)}>
              <Name text={graph.name} /> ({graph.kind === 'example' ? 'an example' : 'stored'}){' '}
            </span>
          ))}
        </p>
      )}
      {isLarge && (
        <p class="wrong">
          The files are too large to upload (limit: {MAX_UPLOAD_BYTES / 2 ** 20} MiB). Run the
          command below instead.
        </p>
      )}
      <Outcome checked={shown} problems={shown.problems} unfinished={false} />
      {mayStart && (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            if (canStart && !isStarting) void start(startRequest);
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

function createStartRequest(
  given: readonly OpenedFile[],
  missing: readonly GraphChoice[],
): StartRequest {
  return {
    files: given.map(({ name, content }) => ({ name, content })),
    examples: missing.filter(({ kind }) => kind === 'example').map(({ name }) => name),
    graphs: missing.flatMap((graph) =>
      graph.kind === 'stored' ? [{ folder: graph.folder, graph: graph.name }] : [],
    ),
  };
}
