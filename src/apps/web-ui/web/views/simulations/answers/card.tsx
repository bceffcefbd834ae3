import { useMemo } from 'preact/hooks';
import { type Answer, listNoteTexts } from '../../../../../../analysis/answer/answer.ts';
import type {
  Compared,
  GetAnswerResponse,
} from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { Headline } from '../../../answer/answer.tsx';
import { chartAnswer } from '../../../answer/answer-chart.ts';
import { useCall } from '../../../calls/use-request.ts';
import { DotChart } from '../../../charts/dot-chart.tsx';
import { humanizeText } from '../../../simulation-titles.ts';
import { parseRequest } from '../../compare/request.ts';
import { createExecutionLabels } from '../../compare/words.ts';
import { watchLink } from '../selection.ts';
import { Film } from './film.tsx';
import { createGroupLink, type SimulationGroup } from './groups.ts';

/** Enough for a ranking of all built-in algorithms and a few custom ones. */
const MAX_CHART_ROWS = 40;
const TITLES = { strategies: 'Algorithms', faults: 'Faults', settings: 'Settings' };

interface CardProps {
  readonly group: SimulationGroup;
  /** Says what the group compares, and how it differs from other groups on the same graph. */
  readonly about: string;
  readonly isLarge: boolean;
}

/** Shows the answer that the comparison view gives for a group, with a link to that view. */
export function AnswerCard({ group, about, isLarge }: CardProps) {
  const link = createGroupLink(group);
  // The request is read from the link, so that the card cannot ask another question than the view that it opens.
  const request = parseRequest(new URLSearchParams(link.split('?')[1]));
  const { value, error, isPending } = useCall('getAnswer', { ...request, withoutFigures: true });
  const title = `${TITLES[group.differ]} on ${group.graphs.join(', ')}`;
  return (
    <section
      class={isLarge ? 'answered large' : 'answered'}
      aria-label={title}
      aria-busy={isPending}
    >
      <p class="about">
        <span class="quiet">{about}</span>
        <a href={link}>Open the comparison</a>
      </p>
      {error !== undefined && <p class="wrong">{error}</p>}
      {error === undefined && value === undefined && (
        <p class="quiet" style={{ minHeight: `${estimateHeight(group, isLarge)}rem` }}>
          Comparing…
        </p>
      )}
      {value && <Summary response={value} title={title} group={group} isLarge={isLarge} />}
    </section>
  );
}

/** Estimates the height of an answer in rem. Reserving it keeps the content below in place when the answer arrives. */
function estimateHeight({ differ, members }: SimulationGroup, isLarge: boolean): number {
  const chart = 4 + 2.1 * Math.min(members.length, MAX_CHART_ROWS);
  if (!isLarge) return chart;
  const headline = 7;
  const film = 12;
  return headline + chart + (differ === 'settings' ? 0 : film);
}

interface SummaryProps extends Omit<CardProps, 'about'> {
  readonly response: GetAnswerResponse;
  readonly title: string;
}

function Summary({ response, title, group, isLarge }: SummaryProps) {
  const { executions } = response;
  const answer = useMemo((): Answer => JSON.parse(response.answers[0]), [response]);
  const chart = chartAnswer(answer, response);
  const rows = (chart?.rows ?? []).map((row) => ({
    ...row,
    link: findRunLink(executions, row.subject),
  }));
  const warnings = listNoteTexts(answer, 'warning').join(' ');
  // The film shows the first strategy of the chart, or the simulation with faults.
  const filmed = executions.findIndex(({ algorithm, faults }) =>
    group.differ === 'faults' ? faults.length > 0 : algorithm === rows[0]?.subject,
  );
  return (
    <>
      <div class="told">
        <Headline answer={answer} />
      </div>
      {rows.length > 1 && rows.length <= MAX_CHART_ROWS && (
        <DotChart rows={rows} heads={chart?.heads} label={title} />
      )}
      {warnings && <p class="warnings quiet small">{humanizeText(warnings)}</p>}
      {isLarge && group.differ !== 'settings' && filmed >= 0 && (
        <Film compared={executions[filmed]} label={createExecutionLabels(executions)[filmed]} />
      )}
    </>
  );
}

/** Returns the link to the first run of a strategy, unless the strategy has several executions or graphs. */
function findRunLink(executions: readonly Compared[], strategy: string): string | undefined {
  const [first, ...others] = executions.filter(({ algorithm }) => algorithm === strategy);
  return first && others.length === 0 ? watchLink(first.contestant!, first.isTimed) : undefined;
}
