import { memo } from 'preact/compat';
import { useMemo } from 'preact/hooks';
import { Aggregate } from '../../../../../base/gen/gossip/v1/host_pb.ts';
import type { Compared } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useHistories } from '../../calls/history.ts';
import { useCall } from '../../calls/use-request.ts';
import { Distribution } from '../../charts/distribution.tsx';
import { LineChart } from '../../charts/line-chart.tsx';
import { getRumorValue } from '../../graph/paint.ts';
import { goTo, linkWith, useInUrl } from '../../place.ts';
import { useClock } from '../../playback/clock.ts';
import { ROUNDS } from '../../playback/scales.ts';
import { Timeline } from '../../playback/timeline.tsx';
import { Select } from '../../select.tsx';
import { RunNumber } from '../run/panel/run-number.tsx';
import { selectedParam, watchLink } from '../simulations/selection.ts';
import { CURVES, computeCurve, curveName } from './curves.ts';
import {
  maxLastRound,
  parseIntegerParam,
  type ShownExecution,
  standingsText,
  toShownExecutions,
} from './executions.ts';
import { Pictures } from './pictures.tsx';
import { distributionRow } from './words.ts';

/** An upper bound for runs and rounds in URLs. */
const MAX_NUMBER = 1e9;

const CURVE_OPTIONS = Object.entries(CURVES).map(([name, { title }]) => [name, title] as const);

interface RunByRunProps {
  readonly executions: readonly Compared[];
  readonly params: URLSearchParams;
  /** The prefix of the names of downloaded files. */
  readonly title: string;
  /** The outcome that the answer is about. */
  readonly outcome: string;
}

/** Shows the rounds of each run if the answer is about them, and plays one run of each execution side by side. */
export function RunByRun(props: RunByRunProps) {
  // Only the first few executions get a picture, and the default strategy should be among them.
  const candidates = props.executions
    .toSorted((a, b) => Number(a.algorithm !== 'default') - Number(b.algorithm !== 'default'))
    .map(({ contestant }) => contestant!);
  // Executions count from 1. With 0, the server chooses the baseline.
  const baseline = candidates.map(selectedParam).indexOf(props.params.get('baseline') ?? '') + 1;
  const { value, error } = useCall('compareSimulations', { contestants: candidates, baseline });
  if (value === undefined) return <p class="quiet">{error ?? 'Loading the runs…'}</p>;
  return <Runs {...props} executions={value.contestants} />;
}

function Runs({ executions, params, title, outcome }: RunByRunProps) {
  const run = parseIntegerParam(params.get('run'), 1, MAX_NUMBER, executions[0].runs[0] ?? 1);
  const all = useMemo(() => toShownExecutions(executions, run), [executions, run]);
  const histories = useHistories(all.map(({ place }) => place));
  const ends = histories.map(({ decoder }) => decoder.rounds.at(-1)?.round ?? null);
  const last = maxLastRound(all.map((shown, index) => shown.last ?? ends[index]));
  const { round, clock } = usePlayback(params, last);
  const isMean = histories.every(({ decoder }) => decoder.beginning?.aggregate === Aggregate.MEAN);
  const areRumors = histories.every(({ decoder }) => getRumorValue(decoder.beginning) !== null);
  // For a rumor, always plot `holding`, the share of nodes that know the rumor. The other curves would stay constant
  // until the rumor has reached all nodes.
  const curve = areRumors ? 'holding' : curveName(params.get('curve'), isMean);
  const lines = useMemo(
    () =>
      all.map(({ label, color, dashed }, index) => {
        const { decoder } = histories[index];
        const values = computeCurve(curve, decoder.rounds, decoder.beginning?.nodes ?? 1);
        return { label, color, dashed, values };
      }),
    [all, curve, ...histories],
  );
  const choose = (name: 'run' | 'curve') => (value: string | number) =>
    goTo(linkWith('compare', params, { [name]: `${value}` }), { replace: name === 'curve' });
  return (
    <>
      {outcome === 'rounds' && <RunsChart all={all} run={run} title={title} />}
      <section aria-labelledby="run-by-run">
        <h2 id="run-by-run">One run of each, side by side</h2>
        <div class="clock">
          <Timeline
            clock={clock}
            time={round}
            text={`Round ${round} of ${last}`}
            snap={Math.round}
          />
          <p class="row">
            <b>
              Round {round} of {last}
            </b>
            <RunNumber run={run} last={executions[0].runs.at(-1)!} onChoose={choose('run')} />
          </p>
        </div>
        <p class="unseen" role="status">
          {clock.isPlaying ? '' : standingsText(all, round)}
        </p>
        <Pictures all={all} histories={histories} round={round} />
      </section>
      <section class="curves" aria-label="Progress by round">
        {!areRumors && (
          <Select label="Curve" value={curve} options={CURVE_OPTIONS} onChange={choose('curve')} />
        )}
        <LineChart
          title={areRumors ? 'Nodes that know the rumor (%)' : CURVES[curve].title}
          lines={lines}
          marker={round}
          logarithmic={curve === 'spread' && isMean}
          onPick={clock.goTo}
          fileName={`${title}-run-${run}-${curve}`}
        />
      </section>
    </>
  );
}

/** Plays rounds 0 to `last`. The current round is stored in the URL once it has stopped changing. */
function usePlayback(params: URLSearchParams, last: number) {
  const inUrl = parseIntegerParam(params.get('round'), 0, MAX_NUMBER, 0);
  const [wanted, setWanted] = useInUrl('compare', inUrl, (round) => ({
    round: round === 0 ? null : `${round}`,
  }));
  const round = Math.min(wanted, last);
  const clock = useClock({
    scale: ROUNDS,
    length: last,
    now: () => round,
    seek: (time) => setWanted(Math.floor(time)),
    step: (direction) => setWanted(Math.max(0, Math.min(last, round + direction))),
  });
  return { round, clock };
}

/**
 * A dot plot of all runs, with the fastest strategy first. Clicking a dot opens its run. Keyboard users can open the
 * same runs from the run list on the overview page. The component is memoized, because playback rerenders the view on
 * every round.
 */
const RunsChart = memo(
  ({ all, run, title }: { all: readonly ShownExecution[]; run: number; title: string }) => {
    const ranked = useMemo(
      () => all.toSorted((a, b) => a.compared.place - b.compared.place),
      [all],
    );
    const rows = useMemo(
      () => ranked.map(({ compared, label, color }) => distributionRow(compared, label, color)),
      [ranked],
    );
    const open = (next: number, row: number) => goTo(watchLink(ranked[row].place, false, next));
    return (
      <Distribution
        title="Rounds of each run"
        rows={rows}
        marked={run}
        onPick={open}
        fileName={`${title}-rounds`}
      />
    );
  },
);
