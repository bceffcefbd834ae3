import {
  type Job,
  JobState,
  type Simulation,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { goTo, linkWith, placeLink } from '../../place.ts';
import { contrastsOf, titleText } from '../../simulation-titles.ts';
import { isOver } from './job-state.ts';
import { comparisonOf, MOST_COMPARED, MOST_IN_TREND, parseSelected } from './selection.ts';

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
  const result = comparisonOf(choices, simulations);
  const titles = choiceTitles(chosen, simulations);
  // The list of simulations is reloaded after a job finishes, so the job's simulation may not be listed yet.
  const isComing = ({ state, folder }: Job) =>
    state === JobState.FINISHED && !simulations.some((one) => one.folder === folder);
  const isPlaying = jobs.some(
    (job) => (!isOver(job) || isComing(job)) && choices.some(({ folder }) => folder === job.folder),
  );
  const why = isPlaying
    ? 'You can compare these when all of them are finished.'
    : chosen.length < 2
      ? 'Select another simulation to compare.'
      : chosen.length > MOST_COMPARED
        ? `You can compare up to ${MOST_COMPARED} simulations run by run.`
        : 'problem' in result
          ? result.problem
          : null;
  return (
    <section class="chosen" aria-label="Selected for comparison">
      <ol>
        {chosen.map((choice, index) => (
          <li key={choice}>
            <bdi title={choice}>{titles[index]}</bdi>
            {index === 0 && <span class="quiet"> baseline</span>}
          </li>
        ))}
      </ol>
      <p class="row">
        {why === null && 'with' in result ? (
          <a class="button main" href={placeLink('compare', { with: result.with })}>
            Compare these {chosen.length}
          </a>
        ) : (
          <span role="status">{why}</span>
        )}
        {!isPlaying && chosen.length <= MOST_IN_TREND && (
          <a class="button" href={placeLink('trend', { with: chosen })}>
            Outcome by setting
          </a>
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
  const found = choices.map(({ folder }) => simulations.find((one) => one.folder === folder));
  const stored = [...new Set(found.filter((one) => one !== undefined))];
  const titles = contrastsOf(stored);
  return found.map((one, index) => {
    if (one === undefined) return chosen[index];
    const { graph, execution } = choices[index];
    const title = titleText(titles[stored.indexOf(one)], graph || one.graphs.join(', '));
    return execution > 1 ? `${title} · execution ${execution}` : title;
  });
}
