import { useSimulations } from '../../calls/simulations.ts';
import {
  type LabeledRecordingRequest,
  type TimedExecution,
  useExecutions,
  useRecordings,
} from '../../calls/timed.ts';
import { goTo, linkWith, type PageView, parsePlace, placeLink } from '../../place.ts';
import type { Option } from '../../select.tsx';
import { createTitles, titleText } from '../../simulation-titles.ts';
import { useTitle } from '../../title.ts';
import { parseRunParams } from '../run/run-params.ts';
import { LiveRuns } from '../simulations/live-runs.tsx';
import {
  createNumberOptions,
  findSlowestItem,
  itemName,
  itemOptions,
  Menu,
  Outcomes,
} from './controls.tsx';
import { type Choices, TimedFigure } from './figure.tsx';

/**
 * Special values of the URL parameter `beside`, which normally names the execution to show side by side. `NOTHING`
 * shows no second run. `PREDICTION` shows a simulation of the current live run, and is the default for live runs.
 */
const NOTHING = 'nothing';
const PREDICTION = 'prediction';
/** The maximum number of simulations offered for a side-by-side view. The newest are offered. */
const MAX_BESIDE = 24;

const toExecutionKey = ({ folder, summary }: TimedExecution) => `${folder}:${summary.execution}`;

function change(changes: Record<string, string | null>): void {
  // The figure reports its time after a delay, by which point the user may have navigated to another view.
  const { view, params } = parsePlace(location.hash);
  if (view === 'time') goTo(linkWith(view, params, changes), { replace: true });
}

/** Shows a stored timed run or a live run, alone or side by side with another run. */
const TimeView: PageView = ({ params }) => {
  const { folder, graph, execution, run, node } = parseRunParams(params);
  const { own, others, besideKey, error } = useChoiceOfExecutions(
    folder,
    graph,
    execution,
    params.get('beside'),
  );
  const beside = others.find((other) => toExecutionKey(other) === besideKey);
  const shown = own === undefined ? [] : beside === undefined ? [own] : [own, beside];
  const labels = createTitles(shown).map((title) => titleText(title));
  const item = /^\d{1,9}$/.test(params.get('item') ?? '') ? Number(params.get('item')) : undefined;
  const [first, second] = shown.map(({ folder, summary }, side): LabeledRecordingRequest => {
    const place = { folder, graph: summary.graph, execution: summary.execution, run };
    return { label: labels[side], request: { place, item } };
  });
  const predicted = first &&
    besideKey === PREDICTION && {
      label: 'Its prediction',
      request: { ...first.request, predicted: true },
    };
  const loaded = useRecordings(first, predicted || second);
  const title = own
    ? `${titleText(createTitles([own])[0], own.summary.graph)}, run ${run}`
    : 'Timed run';
  useTitle(title);

  const problem = error ?? loaded.error;
  if (own === undefined || loaded.value === undefined) {
    return (
      <div class="timed-run">
        <h1 class="unseen">{title}</h1>
        {problem === undefined ? (
          <p class="quiet">Simulating the run again…</p>
        ) : (
          <p class="notice">
            <span class="wrong">{problem}</span>{' '}
            <a href={placeLink('simulations')}>All simulations</a>
          </p>
        )}
      </div>
    );
  }
  const { sides, subject } = loaded.value;
  const [{ recording }] = sides;
  const texts = createTitles([own, ...others]).map((entryTitle) => titleText(entryTitle));
  const besideOptions: Option[] = [
    [NOTHING, 'nothing'],
    ...(own.about.isLive ? [[PREDICTION, 'its prediction'] as const] : []),
    ...others.map((other, at): Option => [toExecutionKey(other), texts[at + 1]]),
  ];
  const time = Number(params.get('time') || Number.NaN);
  const choices = { node, time: time >= 0 ? time : null, arrangement: params.get('arrange') };
  const choose = ({ time, node, arrangement }: Partial<Choices>) =>
    change({
      ...(time !== undefined && { time: time === null ? null : `${time}` }),
      ...(node !== undefined && { node: node === null ? null : `${node}` }),
      ...(arrangement !== undefined && { arrange: arrangement }),
    });
  const slowest = findSlowestItem(recording.items);
  const controls = (
    <>
      <h1>{title}</h1>
      <div class="choices">
        <Menu
          label="Show"
          value={`${item ?? recording.item}`}
          options={itemOptions(recording)}
          onChange={(item) => change({ item, time: null, node: null })}
        />
        <Menu
          label="Beside it"
          value={besideKey}
          options={recording.isRunning ? [] : besideOptions}
          onChange={(beside) => change({ beside, time: null })}
        />
      </div>
      {recording.item > 0 && slowest !== recording.item && (
        <p>
          <a href={linkWith('time', params, { item: `${slowest}`, time: null, node: null })}>
            The slowest item in this run is {itemName(slowest)}
          </a>
        </p>
      )}
      <p role="status" class={loaded.value.problem ? 'wrong' : 'quiet'}>
        {loaded.isPending ? 'Simulating the run again…' : loaded.value.problem}
        {recording.isRunning &&
          (recording.length > 0
            ? 'This run is in progress. When it ends, a simulated prediction of the run appears for comparison.'
            : 'The nodes are warming up.')}
      </p>
      {recording.outcomes.is_late === 1 && (
        <p class="wrong">
          This run is late: its hosts were overloaded and fell behind the clock, so the measured
          times are too high.
        </p>
      )}
      {!recording.isRunning && <LiveRuns only={folder} />}
    </>
  );
  const runs = own.about.isLive ? Math.max(run, own.summary.runs) : own.about.repetitions;
  return (
    <div class="timed-run">
      <TimedFigure
        sides={sides}
        subject={subject}
        choices={choices}
        controls={controls}
        onChoose={choose}
        isGrowing={recording.isRunning}
      >
        <div class="choices">
          <Menu
            label="Run"
            value={`${run}`}
            options={createNumberOptions(
              runs,
              [run],
              (number) => `${number} of ${own.about.repetitions}`,
            )}
            onChange={(run) => change({ run, time: null, node: null })}
          />
        </div>
        <Outcomes sides={sides} />
        {recording.isLive && (
          <p class="quiet">
            A live run records when each message is sent, but records arrival times only for copies
            of items. All other messages are drawn with the modeled latency, even if they were lost.
          </p>
        )}
      </TimedFigure>
    </div>
  );
};

/**
 * Loads the execution that the URL names. Also loads the candidates for a side-by-side view, which are the other
 * executions on a graph of the same name.
 */
function useChoiceOfExecutions(
  folder: string,
  graph: string,
  execution: number,
  beside: string | null,
) {
  const timed = useSimulations().simulations.filter(({ isTimed }) => isTimed);
  const name = graph || timed.find((simulation) => simulation.folder === folder)?.graphs[0];
  const latest = timed
    .filter(({ graphs, finished }) => finished > 0 && graphs.includes(name!))
    .sort((simulation, other) => other.timestamp.localeCompare(simulation.timestamp))
    .slice(0, MAX_BESIDE)
    .map((simulation) => simulation.folder);
  const named = /^(.+):\d+$/s.exec(beside ?? '')?.slice(1) ?? [];
  const version = `${timed.find((simulation) => simulation.folder === folder)?.finished}`;
  const {
    value: all = [],
    error,
    isPending,
  } = useExecutions([...new Set([folder, ...latest, ...named])], version);
  const current = all.find(
    (entry) =>
      entry.folder === folder &&
      entry.summary.execution === execution &&
      (graph === '' || entry.summary.graph === graph),
  );
  return {
    own: current,
    others: all.filter(
      (entry) =>
        entry !== current &&
        entry.summary.graph === current?.summary.graph &&
        entry.summary.runs > 0,
    ),
    besideKey: beside ?? (current?.about.isLive ? PREDICTION : NOTHING),
    error:
      error ??
      (current || isPending ? undefined : `Simulation ${folder} has no such graph or execution.`),
  };
}

export default TimeView;
