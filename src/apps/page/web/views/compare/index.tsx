import { useCall } from '../../calls/use-request.ts';
import './compare.css';
import { useRef } from 'preact/hooks';
import { Answer } from '../../answer/answer-line.tsx';
import { Name } from '../../name.tsx';
import { goTo, linkWith, type PageView, placeLink } from '../../place.ts';
import { MAX_COMPARED, parseSelected } from '../simulations/selection.ts';
import { Add } from './add.tsx';
import { Comparison } from './comparison.tsx';
import { parseExecutionList, withAppended, without } from './list.ts';
import { ReportFigures } from './report.tsx';
import { Suggestions } from './suggestions.tsx';
import { listSharedSettings } from './words.ts';

/**
 * The view that compares algorithms. Its URL parameters are:
 * - `with`: each execution, as "folder/graph/execution";
 * - `baseline`: the execution that the others are compared with;
 * - `run` and `round`: the selected moment.
 */
const Compare: PageView = ({ params }) => {
  const list = parseExecutionList(params);
  // The server numbers the executions from 1. If the URL names no baseline, the number is 0, which tells the server to
  // choose the baseline.
  const baseline = list.indexOf(params.get('baseline') ?? '') + 1;
  const request = useCall(
    'compareSimulations',
    list.length === 0 ? null : { contestants: list.map(parseSelected), baseline },
  );
  const before = useRef(request.value);
  if (!request.isPending) before.current = request.value;
  // The previous response stays visible until the next one arrives.
  const answer = request.value ?? (request.isPending ? before.current : undefined);
  const graph = list.length === 0 ? null : parseSelected(list[0]).graph;
  const change = (changed: string[]) => goTo(linkWith('compare', params, { with: changed }));
  const all = answer?.contestants ?? [];
  const shared = listSharedSettings(all).join(' · ');
  return (
    <div class="compare" aria-busy={request.isPending}>
      <div class="row between">
        <h1>Compare</h1>
        {list.length > 0 && (
          <a class="other-view" href={placeLink('trend', { with: list })}>
            Outcome by setting
          </a>
        )}
        <Suggestions view="compare" list={list} />
      </div>
      {request.error !== undefined && (
        <ComparisonError
          error={request.error}
          list={list}
          onRemove={(gone) => change(without(list, gone))}
        />
      )}
      {list.length > 0 && all.length === 0 && request.isPending && <p class="quiet">Comparing…</p>}
      {answer && all.length > 0 && (
        <>
          {shared !== '' && <p class="quiet">In all runs: {shared}</p>}
          <Answer {...answer} />
          <Comparison
            executions={all}
            baseline={answer.baseline - 1}
            caption={answer.caption}
            params={params}
          >
            <ReportFigures key={list.join('\n')} {...answer} />
          </Comparison>
        </>
      )}
      {list.length < MAX_COMPARED && (
        <details class="adding" open={list.length === 1}>
          <summary>{list.length === 0 ? 'Select executions' : 'Add another'}</summary>
          <Add list={list} graph={graph} onAdd={(also) => change(withAppended(list, also))} />
        </details>
      )}
    </div>
  );
};

/** Shows why a comparison failed, and lets the user remove executions from it. */
function ComparisonError({
  error,
  list,
  onRemove,
}: {
  error: string;
  list: readonly string[];
  onRemove: (execution: string) => void;
}) {
  return (
    <div class="notice">
      <p class="wrong" role="alert">
        {error}
      </p>
      <ul>
        {list.map((execution) => (
          <li key={execution} class="row">
            <Name text={execution} />
            <button
              type="button"
              aria-label={`Remove ${execution}`}
              onClick={() => onRemove(execution)}
            >
              Remove
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

export default Compare;
