import { useState } from 'preact/hooks';
import type { QuestionChoice } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { labelOf } from '../../labels.ts';
import { Select } from '../../select.tsx';
import { isMeanOverItems, toOutcomeOptions } from './outcome-options.ts';
import type { AnswerRequest } from './request.ts';

/** The outcomes to offer first for a limit, since they say how fast a protocol is. */
const LIKELY = [
  'delivered_in_time',
  'delivery_p99_ms',
  'p99_ms',
  'all_dead_ms',
  'all_left_ms',
  'rounds',
];

/** Adds and removes the limits that the cheapest setting must meet, and selects what counts as its cost. */
export function Requirements({
  asked: { require, minimize },
  outcomes,
  onChange,
}: {
  asked: AnswerRequest;
  outcomes: readonly QuestionChoice[];
  /** Called with the URL parameters that changed. */
  onChange: (changes: Readonly<Record<string, string | string[]>>) => void;
}) {
  const [chosen, setChosen] = useState('');
  const [limit, setLimit] = useState('');
  const find = (wanted: string) => outcomes.find(({ name }) => name === wanted);
  const outcome = [chosen, ...LIKELY].map(find).find(Boolean) ?? outcomes[0];
  if (outcome === undefined) return null;
  const isTime = outcome.unit === 'ms';
  // The dropdown says that such an outcome is a mean over items, so the limit is on that mean.
  const summary = isMeanOverItems(outcome.name) ? ':mean' : '';
  const prefix = `${outcome.name}${summary}${outcome.isMoreBetter ? '>=' : '<='}`;
  function add(event: Event) {
    event.preventDefault();
    const others = require.filter((text) => !text.startsWith(prefix));
    onChange({ require: [...others, prefix + limit.replaceAll(' ', '')] });
    setLimit('');
  }
  return (
    <form class="row question requirements" onSubmit={add}>
      <Select
        label={labelOf('require')}
        value={outcome.name}
        options={toOutcomeOptions(outcomes)}
        onChange={setChosen}
      />
      <span class="row tight">
        <label class="row tight">
          {outcome.isMoreBetter ? 'at least' : 'at most'}
          <input
            type="text"
            required
            size={10}
            // Results show times in various units, so a number alone would be ambiguous.
            pattern={isTime ? '[0-9.]+ ?(us|ms|s|min|h)' : '[0-9.]+ ?[^0-9,]*'}
            placeholder={isTime ? '500ms or 15s' : ''}
            title={isTime ? 'A number with a unit, such as 500ms or 15s' : 'A number, such as 0.99'}
            value={limit}
            onInput={({ currentTarget }) => setLimit(currentTarget.value)}
          />
          {!isTime && outcome.unit}
        </label>
        <button type="submit">Add limit</button>
      </span>
      {require.map((text) => (
        <button
          key={text}
          type="button"
          class="limit"
          aria-label={`Remove the limit ${text}`}
          onClick={() => onChange({ require: require.filter((other) => other !== text) })}
        >
          {text} ×
        </button>
      ))}
      {require.length > 0 && (
        <Select
          label={labelOf('minimize')}
          value={minimize}
          options={[
            ['', 'traffic'],
            ...toOutcomeOptions(outcomes.filter((one) => !one.isMoreBetter)),
          ]}
          onChange={(name) => onChange({ minimize: name })}
        />
      )}
    </form>
  );
}
