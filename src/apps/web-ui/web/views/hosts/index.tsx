import './hosts.css';
import { useMemo, useRef, useState } from 'preact/hooks';
import { Aggregate } from '../../../../../base/gen/gossip/v1/host_pb.ts';
import type { GraphPicture } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { HistoryDecoder } from '../../../replay/history-decoder.ts';
import { useClient } from '../../calls/client.ts';
import { useConnection } from '../../calls/connection.ts';
import { StreamEnded } from '../../calls/retrying.ts';
import { useServer } from '../../calls/server.ts';
import { useStream } from '../../calls/use-request.ts';
import { formatNumber } from '../../charts/axis.ts';
import { LineChart } from '../../charts/line-chart.tsx';
import { byRound } from '../../charts/lines.ts';
import { computeDegrees } from '../../graph/geometry.ts';
import { GraphView } from '../../graph/graph-view.tsx';
import { ValueLegend } from '../../graph/legend.tsx';
import { computePaint } from '../../graph/paint.ts';
import { goTo, linkWith, type PageView } from '../../place.ts';
import { Heads, Scroll, VirtualRows } from '../../table.tsx';
import { NodeRow } from './node-row.tsx';
import { NodeServices } from './node-services.tsx';
import { type HostsState, initialHostsState, roundText, withMessage } from './watched.ts';

/**
 * The view that shows the nodes of the configured hosts in real time, while a runner executes a simulation on those
 * hosts, and the state of node services. The URL parameter `node` selects a node of the hosts, and `address` a node
 * service.
 */
const Nodes: PageView = ({ params }) => {
  const { value: server } = useServer();
  const { watched, error } = useWatched();
  const { picture, decoder, problems, nodeServices } = watched;
  const hosts = server?.hosts ?? [];
  return (
    <div class="hosts">
      <h1>Nodes</h1>
      {nodeServices?.graph ? (
        <NodeServices watched={nodeServices} addressCount={hosts.length} params={params} />
      ) : (
        <p class="quiet">{hosts.join(', ')}</p>
      )}
      <div role="status">
        {[...problems, ...(error === null ? [] : [error])].map((problem) => (
          <p class="wrong" key={problem}>
            {problem}
          </p>
        ))}
      </div>
      {picture !== null && <CurrentRun picture={picture} decoder={decoder} params={params} />}
      {picture === null && !nodeServices?.graph && (
        <p class="quiet">
          The graph appears when a runner starts a run on hosts, or when a node service answers.
        </p>
      )}
    </div>
  );
};

const DISTINCT = { title: 'Distinct values', figure: 'distinct' } as const;
const SPREAD = { title: 'Largest difference', figure: 'spread' } as const;

function CurrentRun({
  picture,
  decoder,
  params,
}: {
  picture: GraphPicture;
  decoder: HistoryDecoder;
  params: URLSearchParams;
}) {
  const { beginning, rounds } = decoder;
  const figures = rounds.at(-1);
  const nodes = picture.names.length;
  const round = figures?.round ?? 0;
  const values = useMemo(() => {
    const codes = decoder.codes(round);
    return Array.from(codes, (code) => decoder.valueOf(code));
  }, [decoder, beginning, rounds.length, round]);
  const scale = { low: beginning?.least ?? 0, high: beginning?.greatest ?? 0 };
  // With the `mean` aggregate, nodes approach the final value but rarely reach it exactly.
  const isMean =
    beginning?.aggregate !== Aggregate.MINIMUM && beginning?.aggregate !== Aggregate.MAXIMUM;
  // With the `mean` aggregate, values are rarely equal, so plot their spread instead of the number of distinct values.
  const curve = isMean ? SPREAD : DISTINCT;
  const final = beginning === null || isMean ? null : beginning.final;
  const paint = useMemo(
    () => computePaint(values.length === nodes ? values : new Float64Array(nodes), scale, final),
    [values, picture, scale.low, scale.high, final],
  );
  const nodeParam = params.get('node');
  const selected =
    nodeParam !== null && /^\d+$/.test(nodeParam) && Number(nodeParam) < nodes
      ? Number(nodeParam)
      : null;
  const select = (node: number | null) =>
    goTo(linkWith('hosts', params, { node: node === null ? null : `${node}` }), { replace: true });
  const text =
    figures === undefined
      ? 'No round is complete yet.'
      : `${roundText(beginning?.place?.run ?? 0, figures, nodes)}.`;
  return (
    <>
      <p class="round">{text}</p>
      <div class="both">
        <section aria-label="Graph">
          <div class="canvas">
            <GraphView
              picture={picture}
              paint={paint}
              label={`The hosts' graph. ${text}`}
              communities={picture.communities}
              selected={selected}
              onSelect={select}
              textOf={(node) => nodeText(picture.names[node], values[node])}
            />
          </div>
          {figures !== undefined && (
            <ValueLegend
              scale={scale}
              final={final}
              communities={new Set(picture.communities).size}
            />
          )}
        </section>
        <section aria-label="Values">
          {figures !== undefined && (
            <LineChart
              title={curve.title}
              lines={[
                {
                  label: curve.title.toLowerCase(),
                  values: byRound(rounds, curve.figure),
                  color: 'var(--series-1)',
                },
              ]}
              logarithmic={isMean}
              marker={round}
              fileName={`hosts-${curve.figure}`}
            />
          )}
          <NodeTable picture={picture} values={values} selected={selected} onSelect={select} />
        </section>
      </div>
    </>
  );
}

function nodeText(name: string, value: number | undefined): string {
  return value === undefined ? name : `${name}: ${formatNumber(value)}`;
}

/**
 * Subscribes to the state of the hosts, and rerenders the calling component at most once per frame when that state
 * changes.
 */
function useWatched(): { watched: HostsState; error: string | null } {
  const client = useClient();
  const { version } = useConnection();
  const [watched, setWatched] = useState(initialHostsState);
  const [error, setError] = useState<string | null>(null);
  const frame = useRef<number | null>(null);
  useStream(
    async (signal, answered) => {
      let now = initialHostsState();
      const draw = () => {
        frame.current = null;
        setWatched(now);
      };
      for await (const message of client.watchHosts({ includesDownNodes: true }, { signal })) {
        answered();
        setError(null);
        now = withMessage(now, message);
        frame.current ??= requestAnimationFrame(draw);
      }
      throw new StreamEnded('the server closed the stream');
    },
    setError,
    [client, version],
  );
  return { watched, error };
}

export default Nodes;

interface NodeTableProps {
  readonly picture: GraphPicture;
  /** The value of each node. Empty before the first round. */
  readonly values: readonly number[];
  readonly selected: number | null;
  readonly onSelect: (node: number | null) => void;
}

/** A table of the nodes with their values. */
function NodeTable({ picture, values, selected, onSelect }: NodeTableProps) {
  const degrees = useMemo(() => computeDegrees(picture.names.length, picture), [picture]);
  return (
    <Scroll label="Table of nodes" isTall>
      <table class="nodes" aria-rowcount={picture.names.length + 1}>
        <thead>
          <tr>
            <Heads names={['Node']} />
            <Heads names={['Value', 'Neighbors']} isNumber />
          </tr>
        </thead>
        <VirtualRows
          rows={picture.names}
          columns={3}
          pinned={selected ?? undefined}
          row={(name, node) => (
            <NodeRow key={node} name={name} node={node} selected={selected} onSelect={onSelect}>
              <td class="number">
                {values[node] === undefined ? '–' : formatNumber(values[node])}
              </td>
              <td class="number">{degrees[node]}</td>
            </NodeRow>
          )}
        />
      </table>
    </Scroll>
  );
}
