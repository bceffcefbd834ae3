import { useState } from 'preact/hooks';
import type { Example, SourceFile } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../calls/client.ts';
import { useServer } from '../../calls/server.ts';
import { startAndNavigate } from '../../calls/starting.ts';
import { errorText, useCall } from '../../calls/use-request.ts';
import { count } from '../../format.ts';
import { Name } from '../../name.tsx';
import { placeLink } from '../../place.ts';
import { Sketch } from '../../sketch/index.tsx';
import { QuestionLinks } from '../ask/links.tsx';
import { exampleTitle } from './words.ts';

/** The empty state of the list: offers examples to run. */
export function Welcome() {
  const { value: server, error } = useServer();
  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (server === undefined) return null;
  if (!server.mayStart) {
    return (
      <div class="notice">
        <p>
          No simulations in <Name text={server.storage} /> yet. This server is read-only. To add
          simulations, run <code>gossip run --results</code> with that location.
        </p>
        <QuestionLinks />
      </div>
    );
  }
  return (
    <section class="welcome">
      <p class="answer-text">How fast does a value spread on a network?</p>
      <p class="lead">
        And which neighbor should a node talk to? Run an example, or drop your own graph on this
        page.
      </p>
      <p class="row">
        <a class="button main" href={placeLink('start')}>
          New simulation
        </a>
        <span class="quiet">
          No simulations in <Name text={server.storage} /> yet.
        </span>
      </p>
      <QuestionLinks />
      <div class="examples">
        {server.examples.map((example) => (
          <ExampleCard key={example.name} example={example} />
        ))}
      </div>
    </section>
  );
}

/** Shows an example, with buttons that run it. */
function ExampleCard({ example }: { example: Example }) {
  const client = useClient();
  const [problem, setProblem] = useState('');
  const [isStarting, setStarting] = useState(false);
  const { name, title, summary, nodes, edges, simulations } = example;
  const { value: preview } = useCall('previewGraph', { examples: [name], graph: name });

  async function startExample(files: SourceFile[]) {
    setStarting(true);
    setProblem('');
    try {
      await startAndNavigate(client, { files, examples: [name] });
    } catch (error) {
      setProblem(errorText(error));
    }
    setStarting(false);
  }

  return (
    <section class="example" aria-labelledby={`example-${name}`}>
      <div class="drawn">
        {preview?.graph && <Sketch picture={preview.graph} label={`The graph ${title || name}`} />}
      </div>
      <h2 id={`example-${name}`}>{title || name}</h2>
      <p>{summary}</p>
      <p class="quiet">
        {count(nodes)} nodes, {count(edges)} edges
      </p>
      <p class="row">
        {simulations.length > 1 && (
          <button
            type="button"
            class="main"
            disabled={isStarting}
            onClick={() => startExample(simulations)}
          >
            Compare {simulations.length} algorithms
          </button>
        )}
        {simulations.slice(0, 1).map((file) => (
          <button
            type="button"
            key={file.name}
            disabled={isStarting}
            onClick={() => startExample([file])}
          >
            Run {exampleTitle(file.name, name)}
          </button>
        ))}
        <a href={placeLink('start', { graph: `example/${name}` })}>More options</a>
      </p>
      {problem && (
        <p role="alert" class="wrong">
          {problem}
        </p>
      )}
    </section>
  );
}
