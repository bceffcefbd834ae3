import { useRef } from 'preact/hooks';
import { isHandledElsewhere, useKeyDown, useKeyHelp } from '../../keys.ts';
import { useInUrl } from '../../place.ts';
import { Select } from '../../select.tsx';
import { fieldName } from '../../simulation-titles.ts';
import { type Facet, getFacetSelection, withFacetSelection } from './rows.ts';

const KEYS = { title: 'Simulations', keys: [['/', 'filter simulations']] } as const;

/** Filters the list of simulations. The filter text is written to the URL when typing pauses. */
export function Filter({
  params,
  facets,
  found,
}: {
  params: URLSearchParams;
  /** The fields that get a dropdown, so that the user can pick a value instead of typing it into the filter. */
  facets: readonly Facet[];
  found: string;
}) {
  const [text, setText] = useInUrl('simulations', params.get('filter') ?? '', (filter) => ({
    filter,
  }));
  const input = useRef<HTMLInputElement>(null);
  useKeyHelp(KEYS);
  useKeyDown((event) => {
    if (event.key !== '/' || isHandledElsewhere(event)) return;
    event.preventDefault();
    input.current?.focus();
  });
  return (
    <search class="row filter">
      <label class="row grow">
        <span class="unseen">Filter</span>
        <input
          ref={input}
          type="search"
          class="grow"
          placeholder="Name, strategy, graph, setting or seed"
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
      </label>
      {facets.map(({ name, values, texts }) => (
        <Select
          key={name}
          label={name}
          isLabelHidden
          value={getFacetSelection(text, name)}
          options={[
            ['', `any ${fieldName(name)}`],
            ...values.map((value, at) => [value, texts[at]] as const),
          ]}
          onChange={(value) => setText(withFacetSelection(text, name, value))}
        />
      ))}
      <span role="status" class="quiet">
        {found}
      </span>
    </search>
  );
}
