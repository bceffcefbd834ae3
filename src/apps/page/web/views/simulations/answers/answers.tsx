import { useMemo } from 'preact/hooks';
import { Aggregate } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import type { Compared } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { connectionNote } from '../../../../../../simulation/plan/graphs/connection.ts';
import { AnswerLine } from '../../../answer/answer-line.tsx';
import { Ranking } from '../../../answer/ranking.tsx';
import { useClient } from '../../../calls/client.ts';
import { useHistory } from '../../../calls/history.ts';
import { useRequest } from '../../../calls/use-request.ts';
import { count } from '../../../format.ts';
import { placeLink } from '../../../place.ts';
import { Sketch } from '../../../sketch/index.tsx';
import { parseSelected } from '../selection.ts';
import { framesOf, MOST_FRAMES } from './frames.ts';
import { conditionsOf, groupTitle, type SimulationGroup, withOf } from './groups.ts';

/** Number of answers on the overview. The comparison view offers all. */
const MOST_ANSWERS = 3;

/** The latest answers: which strategy is fastest, and how a value spread with it. */
export function Answers({ groups }: { groups: readonly SimulationGroup[] }) {
  const apart = conditionsOf(groups);
  const [first, ...others] = groups.slice(0, MOST_ANSWERS);
  if (first === undefined) return null;
  return (
    <>
      <LatestAnswer key={keyOf(first)} group={first} conditions={apart.get(first)} isLarge />
      {others.length > 0 && (
        <div class="earlier">
          {others.map((group) => (
            <LatestAnswer key={keyOf(group)} group={group} conditions={apart.get(group)} />
          ))}
        </div>
      )}
    </>
  );
}

function LatestAnswer({
  group,
  conditions = '',
  isLarge = false,
}: {
  group: SimulationGroup;
  /** What distinguishes it from other comparisons on the same graph. */
  conditions?: string;
  isLarge?: boolean;
}) {
  const { members } = group;
  const client = useClient();
  const list = withOf(members);
  const { value, error } = useRequest(
    (signal) => client.compareSimulations({ contestants: list.map(parseSelected) }, { signal }),
    [client, keyOf(group)],
  );
  const graph = parseSelected(list[0]).graph;
  const title = `${group.differ === 'faults' ? 'Faults' : 'Strategies'} on ${graph}`;
  const all = value?.contestants ?? [];
  const note = connectionNote((column) => members[0].fields[column]);
  const filmed = group.differ === 'faults' ? all.at(-1) : all.find(({ place }) => place === 1);
  return (
    <section class={isLarge ? 'answered large' : 'answered'} aria-label={title} aria-busy={!value}>
      <div class="found">
        <p class="about quiet">
          {groupTitle(group, conditions)}
          {note && ` · ${note}`}
        </p>
        {error !== undefined && <p class="wrong">{error}</p>}
        {error === undefined && (
          <div class="told">
            {value === undefined ? (
              <p class="quiet">Comparing…</p>
            ) : (
              <AnswerLine text={value.answer[0]} />
            )}
          </div>
        )}
        {/* An empty chart of the same height keeps what is below in its place. */}
        <div class="ranked" style={{ minHeight: `${2.1 * members.length + 1.5}rem` }}>
          {value !== undefined && <Ranking executions={all} label={title} />}
        </div>
        <p>
          <a href={placeLink('compare', { with: list })}>Compare run by run</a>
        </p>
      </div>
      {isLarge && <Film compared={filmed} />}
    </section>
  );
}

function keyOf({ members }: SimulationGroup): string {
  return members.map(({ folder, finished }) => `${folder} ${finished}`).join('\n');
}

/** Graphs with more nodes are not drawn this small. */
const MOST_NODES = 1500;

/** The first run of a strategy in a few pictures, each of which links to its round. */
function Film({ compared }: { compared: Compared | undefined }) {
  const client = useClient();
  const { folder = '', graph = '', execution = 1 } = compared?.contestant ?? {};
  const run = compared?.runs[0] ?? 1;
  const asked = useRequest(
    async (signal) => {
      if (folder === '') return null;
      const { graphs } = await client.getSimulation({ folder }, { signal });
      const nodes = graphs.find(({ name }) => name === graph)?.nodes ?? 0;
      if (nodes === 0 || nodes > MOST_NODES) return 'large';
      return (await client.getGraph({ folder, graph }, { signal })).graph ?? 'large';
    },
    [client, folder, graph],
  );
  const picture = typeof asked.value === 'object' ? asked.value : null;
  const history = useHistory(picture === null ? null : { folder, graph, execution, run });
  const frames = useMemo(
    () => (history.isWhole && picture !== null ? framesOf(history.decoder) : []),
    [history, picture],
  );
  const isMean = history.decoder.beginning?.aggregate === Aggregate.MEAN;
  if (
    asked.error !== undefined ||
    asked.value === 'large' ||
    history.error !== undefined ||
    isMean
  ) {
    return null;
  }
  return (
    <ol class="film" aria-label={`Run ${run} with ${compared?.algorithm ?? ''}, round by round`}>
      {frames.length === 0
        ? Array.from({ length: MOST_FRAMES }, (_, index) => (
            <li key={index} class="empty" aria-hidden="true" />
          ))
        : frames.map(({ round, states, heard }) => (
            <li key={round}>
              <a href={placeLink('run', { simulation: folder, graph, execution, run, round })}>
                <Sketch
                  picture={picture!}
                  states={states}
                  label={`${heard} of ${states.length} nodes hold the final value`}
                />
                <span class="quiet">
                  round {round} · <b>{count(heard)}</b> of {count(states.length)}
                </span>
              </a>
            </li>
          ))}
    </ol>
  );
}
