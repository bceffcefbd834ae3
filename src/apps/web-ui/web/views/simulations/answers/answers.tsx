import { useMemo } from 'preact/hooks';
import { type Answer, listNoteTexts } from '../../../../../../analysis/answer/answer.ts';
import { sortTables } from '../../../../../../analysis/answer/arrange.ts';
import { Aggregate } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import type {
  Compared,
  QuestionChoice,
} from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { connectionNote } from '../../../../../../simulation/networks/connection.ts';
import { AnswerLine } from '../../../answer/answer.tsx';
import { listDotRows } from '../../../answer/dot-rows.ts';
import { Ranking } from '../../../answer/ranking.tsx';
import { useClient } from '../../../calls/client.ts';
import { useHistory } from '../../../calls/history.ts';
import { useRequest } from '../../../calls/use-request.ts';
import { DotChart } from '../../../charts/dot-chart.tsx';
import { count } from '../../../format.ts';
import { getRumorValue } from '../../../graph/paint.ts';
import { placeLink } from '../../../place.ts';
import { humanizeText, nameText } from '../../../simulation-titles.ts';
import { Sketch } from '../../../sketch/index.tsx';
import { defaultSummary } from '../../compare/outcome-options.ts';
import { parseSelected } from '../selection.ts';
import { MAX_FRAMES, selectFrames } from './frames.ts';
import {
  createGroupLink,
  describeGroupConditions,
  groupTitle,
  listSelections,
  mainGroups,
  type SimulationGroup,
} from './groups.ts';

/** The maximum number of comparisons that the overview summarizes. The comparison view offers all of them. */
const MAX_ANSWERS = 3;
/** Enough for a ranking of all built-in algorithms and a few custom ones. */
const MAX_CHART_ROWS = 40;

/**
 * Summarizes the latest comparisons. It shows which strategy or setting performs best, and how a value spread through
 * the graph.
 */
export function Answers({ groups }: { groups: readonly SimulationGroup[] }) {
  const conditionsByGroup = describeGroupConditions(groups);
  const [first, ...others] = mainGroups(groups, MAX_ANSWERS).map((group, index) => {
    const Shown = group.differ === 'settings' ? SweepAnswer : RankingAnswer;
    const about = [
      groupTitle(group, conditionsByGroup.get(group)),
      connectionNote((column) => group.members[0].fields[column]),
    ];
    return (
      <Shown
        key={toGroupKey(group)}
        group={group}
        about={about.filter(Boolean).join(' · ')}
        isLarge={index === 0}
      />
    );
  });
  return (
    <>
      {first}
      {others.length > 0 && <div class="earlier">{others}</div>}
    </>
  );
}

interface AnswerProps {
  readonly group: SimulationGroup;
  /** Says what the group compares, and how it differs from other groups on the same graph. */
  readonly about: string;
  readonly isLarge: boolean;
}

/** Shows the headline for simulations with different settings, and a chart of its values unless there are too many. */
function SweepAnswer({ group, about, isLarge }: AnswerProps) {
  const client = useClient();
  const { value, error, isPending } = useRequest(
    async (signal) => {
      const request = {
        contestants: listSelections(group).map(parseSelected),
        withoutFigures: true,
      };
      const { answers, question, outcomes } = await client.getAnswer(request, { signal });
      const answer: Answer = JSON.parse(answers[0]);
      const outcome = outcomes.find(({ name }) => name === question!.outcome);
      return {
        answer,
        outcome,
        rows: listDotRows(sortTables(answer), question!.outcome, question!.by),
      };
    },
    [client, toGroupKey(group)],
  );
  const { answer, outcome, rows = [] } = value ?? {};
  const [first, second] = answer?.headline ?? [];
  const warnings = answer && listNoteTexts(answer, 'warning').join(' ');
  const title = `Settings on ${group.graphs.join(', ')}`;
  const chart = outcome && rows.length > 1 && rows.length <= MAX_CHART_ROWS && (
    <div class="ranked">
      <DotChart rows={rows} label={title} heads={createHeads(outcome)} />
    </div>
  );
  return (
    <section
      class={isLarge ? 'answered large' : 'answered'}
      aria-label={title}
      aria-busy={isPending}
    >
      <div class="found">
        <p class="about quiet">{about}</p>
        <div class="told">
          {error !== undefined && <p class="wrong">{error}</p>}
          {error === undefined && value === undefined && <p class="quiet">Comparing…</p>}
          {first && <AnswerLine text={first} />}
          {isLarge && second && <p class="quiet">{humanizeText(second)}</p>}
        </div>
        {!isLarge && chart}
        {warnings && <p class="quiet small">{warnings}</p>}
        <p>
          <a href={createGroupLink(group)}>Open the comparison</a>
        </p>
      </div>
      {isLarge && chart}
    </section>
  );
}

function createHeads({ name, label, unit }: QuestionChoice) {
  const axis = label === unit ? label : `${label} (${unit})`;
  return {
    name: 'Setting',
    axis,
    value: defaultSummary(name) === 'mean' ? 'Mean' : 'All runs',
    remark: 'Remark',
  };
}

function RankingAnswer({ group, about, isLarge }: AnswerProps) {
  const { members } = group;
  const client = useClient();
  const list = listSelections(group);
  const { value, error } = useRequest(
    (signal) => client.compareSimulations({ contestants: list.map(parseSelected) }, { signal }),
    [client, toGroupKey(group)],
  );
  const graph = parseSelected(list[0]).graph;
  const title = `${group.differ === 'faults' ? 'Faults' : 'Strategies'} on ${graph}`;
  const all = value?.contestants ?? [];
  const filmed = group.differ === 'faults' ? all.at(-1) : all.find(({ place }) => place === 1);
  return (
    <section class={isLarge ? 'answered large' : 'answered'} aria-label={title} aria-busy={!value}>
      <div class="found">
        <p class="about quiet">{about}</p>
        {error !== undefined && <p class="wrong">{error}</p>}
        {error === undefined && (
          <div class="told">
            {value ? <AnswerLine text={value.answer[0]} /> : <p class="quiet">Comparing…</p>}
          </div>
        )}
        {/* Reserves the height of the chart, so that the content below does not shift when it loads. */}
        <div class="ranked" style={{ minHeight: `${2.1 * members.length + 3.5}rem` }}>
          {value !== undefined && <Ranking executions={all} label={title} />}
        </div>
        <p>
          <a href={createGroupLink(group)}>Open the comparison</a>
        </p>
      </div>
      {isLarge && <Film compared={filmed} />}
    </section>
  );
}

function toGroupKey({ members }: SimulationGroup): string {
  return members.map(({ folder, finished }) => `${folder} ${finished}`).join('\n');
}

/** The maximum number of nodes for which a graph is drawn as a thumbnail. */
const MAX_NODES = 1500;

/**
 * Shows the first run of a strategy as a strip of thumbnails. Each thumbnail shows one round and links to that round in
 * the run view.
 */
function Film({ compared }: { compared: Compared | undefined }) {
  const client = useClient();
  const { folder = '', graph = '', execution = 1 } = compared?.contestant ?? {};
  const run = compared?.runs[0] ?? 1;
  const graphRequest = useRequest(
    async (signal) => {
      if (folder === '') return null;
      const { graphs } = await client.getSimulation({ folder, isBrief: true }, { signal });
      const nodes = graphs.find(({ name }) => name === graph)?.nodes ?? 0;
      if (nodes === 0 || nodes > MAX_NODES) return 'large';
      return (await client.getGraph({ folder, graph }, { signal })).graph ?? 'large';
    },
    [client, folder, graph],
  );
  const picture = typeof graphRequest.value === 'object' ? graphRequest.value : null;
  const history = useHistory(picture === null ? null : { folder, graph, execution, run });
  const frames = useMemo(
    () => (history.isWhole && picture !== null ? selectFrames(history.decoder) : []),
    [history, picture],
  );
  const isMean = history.decoder.beginning?.aggregate === Aggregate.MEAN;
  const isRumor = getRumorValue(history.decoder.beginning) !== null;
  if (
    graphRequest.error !== undefined ||
    graphRequest.value === 'large' ||
    history.error !== undefined ||
    isMean
  ) {
    return null;
  }
  return (
    <ol
      class="film"
      aria-label={`Run ${run} with ${nameText(compared?.algorithm ?? '')}, round by round`}
    >
      {frames.length === 0
        ? Array.from({ length: MAX_FRAMES }, (_, index) => (
            <li key={index} class="empty" aria-hidden="true" />
          ))
        : frames.map(({ round, states, informed }) => (
            <li key={round}>
              <a href={placeLink('run', { simulation: folder, graph, execution, run, round })}>
                <Sketch
                  picture={picture!}
                  states={states}
                  label={`${informed} of ${states.length} nodes ${isRumor ? 'know the rumor' : 'hold the final value'}`}
                />
                <span class="quiet">
                  round {round} · <b>{count(informed)}</b> of {count(states.length)}
                </span>
              </a>
            </li>
          ))}
    </ol>
  );
}
