import './compare.css';
import { useRef, useState } from 'preact/hooks';
import { useCall } from '../../calls/use-request.ts';
import { Name } from '../../name.tsx';
import { type PageView, placeLink } from '../../place.ts';
import { parseSelections } from '../simulations/selection.ts';
import { Answered } from './answered.tsx';
import { QuestionChoices } from './question.tsx';
import { changeWith, hasQuestion, parseRequest } from './request.ts';
import { Requirements } from './requirements.tsx';
import { Suggestions } from './suggestions.tsx';

/** Compares any simulations. `parseRequest` describes its URL parameters; `run` and `round` select a moment. */
const Compare: PageView = ({ params }) => {
  const list = parseSelections(params);
  const request = parseRequest(params);
  const { value, error, isPending } = useCall('getAnswer', list.length === 0 ? null : request);
  // The last response stays visible until the next one arrives. If a question fails, it still fills the dropdowns.
  const last = useRef({ list: '', request, value });
  if (value !== undefined) last.current = { list: list.join('\n'), request, value };
  const isKept = last.current.list === list.join('\n') || (isPending && list.length > 0);
  const response = isKept ? last.current.value : undefined;
  const change = changeWith(params);
  // A link with a question shows what it asks.
  const [isAsking, setAsking] = useState(hasQuestion(request));
  return (
    <div class="compare" aria-busy={isPending}>
      <div class="row between">
        <h1>Compare</h1>
        <a class="selection" href={placeLink('simulations', { with: list })}>
          {list.length === 0 ? 'Select simulations' : 'Change the selection'}
        </a>
        <Suggestions list={list} />
      </div>
      {response !== undefined && (
        <details
          class="questions"
          open={isAsking}
          onToggle={(event) => setAsking(event.currentTarget.open)}
        >
          <summary>Ask another question</summary>
          <QuestionChoices asked={request} response={response} onChange={change} />
          <Requirements asked={request} outcomes={response.outcomes} onChange={change} />
        </details>
      )}
      {error !== undefined && (
        <div class="notice">
          <p class="wrong" role="alert">
            {error}
          </p>
          {hasQuestion(request) ? (
            <a href={placeLink('compare', { with: list })}>Use the default choices</a>
          ) : (
            <Selections list={list} onChange={(kept) => change({ with: kept })} />
          )}
        </div>
      )}
      {list.length > 0 && response === undefined && isPending && <p class="quiet">Comparing…</p>}
      {response !== undefined && error === undefined && (
        <Answered request={last.current.request} response={response} params={params} />
      )}
    </div>
  );
};

/** Lets the user remove the selections that make a comparison fail. */
function Selections({ list, onChange }: { list: string[]; onChange: (kept: string[]) => void }) {
  return (
    <ul>
      {list.map((selection) => (
        <li key={selection} class="row">
          <Name text={selection} />
          <button
            type="button"
            aria-label={`Remove ${selection}`}
            onClick={() => onChange(list.filter((other) => other !== selection))}
          >
            Remove
          </button>
        </li>
      ))}
    </ul>
  );
}

export default Compare;
