import { useConnection } from '../../calls/connection.ts';
import { useExecutions } from '../../calls/timed.ts';
import { placeLink } from '../../place.ts';
import { createTitles, titleText } from '../../simulation-titles.ts';

/**
 * Shows a link to each live run in progress. If `only` is set to a simulation's folder, shows only that simulation's
 * runs.
 */
export function LiveRuns({ only }: { only?: string }) {
  const runs = useConnection().liveRuns.filter(({ folder }) => folder === (only ?? folder));
  const { value: executions = [] } = useExecutions(
    runs.map(({ folder }) => folder),
    '',
  );
  if (runs.length === 0) return null;
  return (
    <div>
      {runs.map(({ folder, graph, execution, run }) => {
        const siblings = executions.filter(
          (entry) => entry.folder === folder && entry.summary.graph === graph,
        );
        const title = createTitles(siblings)[execution - 1];
        return (
          title && (
            <p key={folder} class="notice row">
              <span class="grow">
                In progress: {titleText(title, graph)}, run {run} of {siblings[0].about.repetitions}
                .
              </span>
              <a
                class="button main"
                href={placeLink('time', { simulation: folder, graph, execution, run })}
              >
                Watch it
              </a>
            </p>
          )
        );
      })}
    </div>
  );
}
