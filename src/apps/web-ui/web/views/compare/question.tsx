import type {
  GetAnswerResponse,
  QuestionChoice,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { labelOf } from '../../labels.ts';
import { MAIN_MEASURES } from '../../measures/words.ts';
import { type Option, Select } from '../../select.tsx';
import { toOutcomeOptions } from './outcome-options.ts';
import type { AnswerRequest } from './request.ts';

const POOLED: Option = ['pooled', 'all deliveries together'];
const SUMMARIES: readonly Option[] = [
  ['mean', 'mean'],
  ['median', 'median'],
  ...[10, 90, 95, 99].map((percent): Option => [`p${percent}`, `${percent} % quantile`]),
];

/**
 * Dropdowns for the question of a comparison: the outcome, the statistic that summarizes it over runs, the variable on
 * the horizontal axis, and the variable that splits the chart into panels. Only options that the runs support are
 * offered.
 */
export function QuestionChoices({
  asked: { question: asked, details, detailsUpTo },
  response,
  onChange,
}: {
  asked: AnswerRequest;
  response: GetAnswerResponse;
  /** Called with the URL parameters that changed. */
  onChange: (changes: Readonly<Record<string, string>>) => void;
}) {
  const { outcomes, variables, hasSeveralGraphs } = response;
  const [outcome, named] = (asked.outcome || response.question!.outcome).split(':');
  const by = asked.by || response.question!.by;
  const isShare = (name: string) =>
    outcomes.some((option) => option.name === name && option.isShare);
  const defaultSummary = (name: string) =>
    outcomes.some((option) => option.name === name && option.isPooled) ? 'pooled' : 'mean';
  const choose = (name: string, kind: string) =>
    onChange({
      outcome: kind === defaultSummary(name) || isShare(name) ? name : `${name}:${kind}`,
    });
  const measures = Object.entries(hasSeveralGraphs ? MAIN_MEASURES : {}).map(
    ([name, label]): Option => [name, `graph: ${label}`],
  );
  // The option whose value is empty lets the server choose the axis. Omit this option if the chart already uses the
  // axis that the server chose, because selecting the option would change nothing.
  const nothing: Option[] =
    asked.by !== '' || by === '' ? [['', by ? 'automatic' : 'nothing']] : [];
  const others = toOptions(variables).filter(([name]) => name !== by);
  return (
    <div class="row question">
      <Select
        label={labelOf('outcome')}
        value={outcome}
        options={toOutcomeOptions(outcomes)}
        onChange={(name) => choose(name, named ?? defaultSummary(name))}
      />
      {!isShare(outcome) && (
        <Select
          label="Over runs"
          value={named ?? defaultSummary(outcome)}
          options={defaultSummary(outcome) === 'mean' ? SUMMARIES : [POOLED, ...SUMMARIES]}
          onChange={(kind) => choose(outcome, kind)}
        />
      )}
      {variables.length > 0 && (
        <Select
          label={labelOf('by')}
          value={by}
          options={[...nothing, ...toOptions(variables), ...measures]}
          // Reset `panels` when the axis changes. The variable that currently splits the chart into panels may be the
          // new axis variable, or a variable that the new axis replaces.
          onChange={(name) => onChange({ by: name, panels: '', measure: '' })}
        />
      )}
      {response.figures.length > 0 && by !== '' && others.length > 0 && (
        <Select
          label={labelOf('panels')}
          value={asked.panels.join()}
          options={[['', 'automatic'], ['none', 'none'], ...others]}
          onChange={(panels) => onChange({ panels })}
        />
      )}
      <label class="row tight">
        <input
          type="checkbox"
          checked={details || response.executions.length <= detailsUpTo}
          onChange={({ currentTarget }) => onChange({ details: currentTarget.checked ? '1' : '0' })}
        />
        {labelOf('details')}
      </label>
    </div>
  );
}

/** Returns the options for a dropdown of variables. */
function toOptions(choices: readonly QuestionChoice[]): Option[] {
  return choices.map(({ name, label }) => [name, label]);
}
