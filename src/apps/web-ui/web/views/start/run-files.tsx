import { useMemo } from 'preact/hooks';
import { useServer } from '../../calls/server.ts';
import { Name } from '../../name.tsx';
import { type StartRequest, useSubmission } from './check.ts';
import { formatCommand, graphFile } from './command.ts';
import { Equivalent } from './equivalent.tsx';
import { type GraphChoice, graphParam } from './form.ts';
import { type GraphOptions, missingGraphs } from './graph/graph-options.ts';
import { StartButton } from './outcome.tsx';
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
  const submission = useSubmission(mayStart ? startRequest : null);
  const { answer, problems } = submission.checked;
  return (
    <form
      aria-label="Simulations in your files"
      onSubmit={(event) => {
        event.preventDefault();
        void submission.start();
      }}
    >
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
      <StartButton
        submission={submission}
        problems={problems}
        canStart={Boolean(answer?.jobs?.length)}
      />
      <Equivalent
        title="Command line"
        text={formatCommand('run', [...given.map(({ name }) => name), ...missing.map(graphFile)])}
      />
    </form>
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
