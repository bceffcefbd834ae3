import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { GraphPicture } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { LoadedHistory } from '../../calls/history.ts';
import { formatNumber } from '../../charts/axis.ts';
import { LineChart } from '../../charts/line-chart.tsx';
import { count } from '../../format.ts';
import { valueText } from '../../graph/paint.ts';
import { goTo, linkWith } from '../../place.ts';
import { Curve } from '../run/panel/curve.tsx';
import { NodeSection } from '../run/panel/node-section.tsx';
import { usePanel } from '../run/panel/use-panel.ts';
import { valuesOfNode } from '../run/stage/shown-values.ts';
import type { StageTrack } from '../run/stage/stage.tsx';
import { useLatestRound } from '../run/stage/use-latest-round.ts';
import type { Track } from '../run/stage/use-track.ts';
import { Problems, Screen } from './screen.tsx';

interface HostsScreenProps {
  readonly picture: GraphPicture;
  /** The rounds of the current run. */
  readonly history: LoadedHistory;
  readonly problems: readonly string[];
  readonly params: URLSearchParams;
  /** Shown at the top of the panel. */
  readonly children: ComponentChildren;
}

/** Shows the latest round that a runner has run on the hosts. */
export function HostsScreen({ picture, history, problems, params, children }: HostsScreenProps) {
  const { names } = picture;
  const track = useLatestRound(history, names.length);
  const named = /^\d+$/.test(params.get('node') ?? '') ? Number(params.get('node')) : names.length;
  const selected = named < names.length ? named : null;
  const panel = usePanel(selected !== null, (node) => {
    const link = linkWith('hosts', params, { node: node === null ? null : `${node}` });
    goTo(link, { replace: true });
  });
  const values = useMemo(
    () => (selected === null ? [] : valuesOfNode(history.decoder, selected)),
    [history, selected],
  );
  if (track === null) {
    return (
      <>
        <h1>Nodes</h1>
        <p class="quiet">The hosts have a graph, but no round is complete yet. {children}</p>
        <Problems problems={problems} />
      </>
    );
  }
  const { shown, position } = track;
  return (
    <Screen
      picture={picture}
      track={shown.isMean ? withoutTolerance(track, history) : track}
      details={[`${count(names.length)} on real hosts`]}
      communities={picture.communities}
      selected={selected}
      panel={panel}
      problems={problems}
    >
      {children}
      {selected !== null && (
        <NodeSection name={names[selected]} found={panel.found} onClose={() => panel.select(null)}>
          <p>
            Value: <b>{valueText(shown.values[selected], null)}</b>.
          </p>
          <LineChart
            title="Value by round"
            lines={[{ label: names[selected], values, color: 'var(--series-1)' }]}
            height={110}
            fileName={`node ${names[selected]}`}
          />
        </NodeSection>
      )}
      <Curve
        rounds={history.decoder.rounds}
        known={history}
        isMean={shown.isMean}
        isRumor={shown.paint.isRumor}
        round={position.round}
        fileName={`hosts-${shown.isMean ? 'spread' : 'distinct'}`}
      />
    </Screen>
  );
}

/** Hosts do not know the tolerance of their simulation, so no node can be shown as within it. */
function withoutTolerance({ shown, position }: Track, { decoder }: LoadedHistory): StageTrack {
  const paint = { ...shown.paint, held: new Uint8Array(shown.values.length) };
  const when = `run ${count(decoder.beginning?.place?.run ?? 1)}, round ${count(position.round)}`;
  return {
    shown: { ...shown, paint },
    holds: null,
    text: `${when}: the values differ by up to ${formatNumber(shown.spread)}`,
    exchangeText: '',
  };
}
