import {
  type Job,
  JobState,
  type Simulation,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { goTo, linkWith, placeLink } from '../../place.ts';
import { createTitles, titleText } from '../../simulation-titles.ts';
import { isOver } from './job-state.ts';
import { MAX_SELECTED, parseSelected } from './selection.ts';

/** The simulations selected for comparison, with a link that compares them. */
export function Chosen({
  chosen,
  simulations,
  jobs,
  params,
}: {
  chosen: readonly string[];
  simulations: readonly Simulation[];
  jobs: readonly Job[];
  params: URLSearchParams;
}) {
  if (chosen.length === 0) return null;
  const choices = chosen.map(parseSelected);
  const titles = choiceTitles(chosen, simulations);
  // The list of simulations is reloaded after a job finishes, so the job's simulation may not be listed yet.
  const isAwaitingReload = ({ state, folder }: Job) =>
    state === JobState.FINISHED && !simulations.some((simulation) => simulation.folder === folder);
  const isRunning = jobs.some(
    (job) =>
      (!isOver(job) || isAwaitingReload(job)) &&
      choices.some(({ folder }) => folder === job.folder),
  );
  const why = isRunning
    ? 'You can compare these simulations when all of them are finished.'
    : chosen.length > MAX_SELECTED
      ? `You can compare up to ${MAX_SELECTED} simulations.`
      : null;
  return (
    <section class="chosen" aria-label="Selected for comparison">
      <ol>
        {chosen.map((choice, index) => (
          <li key={choice}>
            <bdi title={choice}>{titles[index]}</bdi>
          </li>
        ))}
      </ol>
      <p class="row">
        {why === null ? (
          <a class="button main" href={placeLink('compare', { with: chosen })}>
            {chosen.length > 1 ? `Compare these ${chosen.length}` : 'Show its outcomes'}
          </a>
        ) : (
          <span role="status">{why}</span>
        )}
        <button
          type="button"
          onClick={() => goTo(linkWith('simulations', params, { with: null }), { replace: true })}
        >
          Clear selection
        </button>
      </p>
    </section>
  );
}

/** Returns a title for each selected simulation. A simulation that is not stored yet is shown by its folder name. */
function choiceTitles(chosen: readonly string[], simulations: readonly Simulation[]): string[] {
  const choices = chosen.map(parseSelected);
  const found = choices.map(({ folder }) =>
    simulations.find((simulation) => simulation.folder === folder),
  );
  const stored = [...new Set(found.filter((simulation) => simulation !== undefined))];
  const titles = createTitles(stored, 'together');
  return found.map((simulation, index) => {
    if (simulation === undefined) return chosen[index];
    const { graph, execution } = choices[index];
    const title = titleText(
      titles[stored.indexOf(simulation)],
      graph || simulation.graphs.join(', '),
    );
    return execution > 1 ? `${title} · execution ${execution}` : title;
  });
}
