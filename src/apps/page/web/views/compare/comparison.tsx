import type { ComponentChildren } from 'preact';
import { memo } from 'preact/compat';
import { useMemo } from 'preact/hooks';
import { Aggregate } from '../../../../../base/gen/gossip/v1/host_pb.ts';
import type { Compared } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { Ranking } from '../../answer/ranking.tsx';
import { useHistories } from '../../calls/history.ts';
import { Distribution } from '../../charts/distribution.tsx';
import { LineChart } from '../../charts/line-chart.tsx';
import { getRumorValue } from '../../graph/paint.ts';
import { goTo, linkWith, placeLink } from '../../place.ts';
import { AllRuns } from './all-runs.tsx';
import { Controls, RunChoice, usePlayback } from './controls.tsx';
import { CURVES, type CurveName, computeCurve, curveName } from './curves.ts';
import {
  maxLastRound,
  parseIntegerParam,
  type ShownExecution,
  standingsText,
  toShownExecutions,
} from './executions.ts';
import { Pictures } from './pictures.tsx';
import { distributionRow, listDistinctGraphs, pairingText } from './words.ts';

const MAX_RUNS = 1e9;

/**
 * Compares executions side by side. It animates one run of each execution round by round, and shows statistics over all
 * runs.
 */
export function Comparison({
  executions,
  baseline,
  caption,
  params,
  children,
}: {
  executions: readonly Compared[];
  /** The index in `executions` of the execution that the others are compared with. */
  baseline: number;
  /** Sentences that explain the statistics table. */
  caption: readonly string[];
  params: URLSearchParams;
  /** Additional charts that summarize all runs. */
  children?: ComponentChildren;
}) {
  const run = parseIntegerParam(params.get('run'), 1, MAX_RUNS, executions[0].runs[0] ?? 1);
  const all = useMemo(() => toShownExecutions(executions, run), [executions, run]);
  const histories = useHistories(all.map(({ place }) => place));
  const ends = histories.map(({ decoder }) => decoder.rounds.at(-1)?.round ?? null);
  const last = maxLastRound(all.map((shown, index) => shown.last ?? ends[index]));
  const playback = usePlayback(params, last);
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
  const pairing = pairingText(executions);
  const title = `compare-${listDistinctGraphs(executions).join('-')}`;
  const choose = (name: 'run' | 'curve') => (value: string | number) =>
    goTo(linkWith('compare', params, { [name]: `${value}` }), { replace: name === 'curve' });
  return (
    <>
      {pairing !== null && <p class="notice">{pairing}</p>}
      <div class="evidence">
        <Ranking executions={executions} hasColors label="Ranking" />
        <RunsChart all={all} run={run} title={title} />
      </div>
      <section aria-labelledby="run-by-run">
        <h2 id="run-by-run">One run of each, side by side</h2>
        <div class="row clock">
          <Controls playback={playback} />
          <RunChoice run={run} runs={executions[0].runs} onChoose={choose('run')} />
        </div>
        <p class="unseen" role="status">
          {playback.isPlaying ? '' : standingsText(all, playback.round)}
        </p>
        <Pictures all={all} histories={histories} round={playback.round} />
      </section>
      <section class="curves" aria-label="Progress by round">
        {!areRumors && <CurveChoice curve={curve} onChoose={choose('curve')} />}
        <LineChart
          title={areRumors ? 'Nodes that know the rumor (%)' : CURVES[curve].title}
          lines={lines}
          marker={playback.round}
          logarithmic={curve === 'spread' && isMean}
          onPick={playback.show}
          fileName={`${title}-run-${run}-${curve}`}
        />
      </section>
      {children}
      <AllRuns all={all} baseline={baseline} caption={caption} params={params} title={title} />
    </>
  );
}

function CurveChoice({ curve, onChoose }: { curve: CurveName; onChoose: (name: string) => void }) {
  return (
    <label class="row">
      Curve
      <select value={curve} onChange={({ currentTarget }) => onChoose(currentTarget.value)}>
        {Object.entries(CURVES).map(([name, { title }]) => (
          <option key={name} value={name}>
            {title}
          </option>
        ))}
      </select>
    </label>
  );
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
    const open = (next: number, row: number) => {
      const { folder, graph, execution } = ranked[row].place;
      goTo(placeLink('run', { simulation: folder, graph, execution, run: next }));
    };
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
