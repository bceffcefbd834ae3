import type {
  GetTrendResponse,
  Question,
  QuestionChoice,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { MAIN_MEASURES } from '../../measures/words.ts';

type Option = Pick<QuestionChoice, 'name' | 'label'>;

const SUMMARIES: readonly Option[] = [
  { name: 'mean', label: 'mean' },
  { name: 'median', label: 'median' },
  ...[10, 90, 95, 99].map((percent) => ({ name: `p${percent}`, label: `${percent} % quantile` })),
];

/**
 * Dropdowns that configure a trend chart: the outcome, the statistic that summarizes it over runs, the variable on the
 * horizontal axis, and the variable that splits the chart into panels. Only options that the runs support are offered.
 */
export function QuestionChoices({
  asked,
  told,
  onChange,
}: {
  /** The chart settings that the URL specifies. */
  asked: Pick<Question, 'outcome' | 'by' | 'panels'>;
  told: GetTrendResponse;
  /** Called with the URL parameters that changed. */
  onChange: (changes: Readonly<Record<string, string>>) => void;
}) {
  const { outcomes, variables, hasSeveralGraphs } = told;
  const [outcome, summary = 'mean'] = (asked.outcome || told.question!.outcome).split(':');
  const by = asked.by || told.question!.by;
  const isShare = (name: string) =>
    outcomes.some((option) => option.name === name && option.isShare);
  const choose = (name: string, kind: string) =>
    onChange({ outcome: kind === 'mean' || isShare(name) ? name : `${name}:${kind}` });
  const measures = Object.entries(hasSeveralGraphs ? MAIN_MEASURES : {}).map(([name, label]) => ({
    name,
    label: `graph: ${label}`,
  }));
  // The option whose value is empty lets the server choose the axis. Omit this option if the chart already uses the
  // axis that the server chose, because selecting the option would change nothing.
  const nothing =
    asked.by !== '' || by === '' ? [{ name: '', label: by ? 'automatic' : 'nothing' }] : [];
  const others = variables.filter(({ name }) => name !== by);
  return (
    <div class="row question">
      <Select
        label="Outcome"
        value={outcome}
        options={outcomes}
        onChange={(name) => choose(name, summary)}
      />
      {!isShare(outcome) && (
        <Select
          label="Over runs"
          value={summary}
          options={SUMMARIES}
          onChange={(kind) => choose(outcome, kind)}
        />
      )}
      {variables.length > 0 && (
        <Select
          label="Against"
          value={by}
          options={[...nothing, ...variables, ...measures]}
          // Reset `panels` when the axis changes. The variable that currently splits the chart into panels may be the
          // new axis variable, or a variable that the new axis replaces.
          onChange={(name) => onChange({ by: name, panels: '' })}
        />
      )}
      {told.figure !== undefined && others.length > 0 && (
        <Select
          label="Panels"
          value={asked.panels.join()}
          options={[{ name: '', label: 'automatic' }, { name: 'none', label: 'none' }, ...others]}
          onChange={(panels) => onChange({ panels })}
        />
      )}
    </div>
  );
}

function Select({
  label,
  value,
  options,
  onChange,
}: {
  label: string;
  value: string;
  options: readonly Option[];
  onChange: (name: string) => void;
}) {
  // The URL can hold any value that `gossip compare` accepts, including values that are not in the list.
  const isOffered = options.some(({ name }) => name === value);
  return (
    <label class="row tight">
      {label}
      <select value={value} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
        {[...options, ...(isOffered ? [] : [{ name: value, label: value }])].map((option) => (
          <option key={option.name} value={option.name}>
            {option.label}
          </option>
        ))}
      </select>
    </label>
  );
}
