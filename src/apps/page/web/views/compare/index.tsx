import './compare.css';
import { useRef } from 'preact/hooks';
import { useClient } from '../../calls/client.ts';
import { useAnswer } from '../../calls/use-request.ts';
import { goTo, linkWith, type PageView } from '../../place.ts';
import { parseChoice } from '../simulations/contestants.ts';
import { Add } from './add.tsx';
import { Answer } from './answer.tsx';
import { Comparison } from './comparison.tsx';
import { listOf, MOST_CONTESTANTS, withAlso, without } from './list.ts';
import { Refused } from './refused.tsx';
import { ReportFigures } from './report-figures.tsx';
import { Suggestions } from './suggestions.tsx';

/**
 * Compares algorithms. Parameters of the URL: `with` names each contestant as "folder/graph/execution", `baseline` the
 * one that the others are compared with, `run` and `round` the selected moment.
 */
const Compare: PageView = ({ params }) => {
  const client = useClient();
  const list = listOf(params);
  // 0: the server chooses the baseline.
  const baseline = list.indexOf(params.get('baseline') ?? '') + 1;
  const asked = useAnswer(
    (signal) =>
      list.length === 0
        ? Promise.resolve(null)
        : client.compareSimulations({ contestants: list.map(parseChoice), baseline }, { signal }),
    [client, list.join('\n'), baseline],
  );
  const before = useRef(asked.value);
  if (!asked.isPending) before.current = asked.value;
  // The last answer stays visible until the next one arrives.
  const answer = asked.value ?? (asked.isPending ? before.current : undefined);
  const graph = list.length === 0 ? null : parseChoice(list[0]).graph;
  const change = (changed: string[]) => goTo(linkWith('compare', params, { with: changed }));
  const all = answer?.contestants ?? [];
  return (
    <div class="compare" aria-busy={asked.isPending}>
      <div class="row between">
        <h1>Compare</h1>
        <Suggestions list={list} />
      </div>
      {asked.error !== undefined && (
        <Refused error={asked.error} list={list} onRemove={(gone) => change(without(list, gone))} />
      )}
      {list.length > 0 && all.length === 0 && asked.isPending && <p class="quiet">Comparing…</p>}
      {answer && all.length > 0 && (
        <>
          <Answer {...answer} />
          <Comparison
            contestants={all}
            baseline={answer.baseline - 1}
            caption={answer.caption}
            params={params}
          >
            <ReportFigures key={list.join('\n')} {...answer} />
          </Comparison>
        </>
      )}
      {list.length < MOST_CONTESTANTS && (
        <details class="adding" open={list.length === 1}>
          <summary>{list.length === 0 ? 'Select executions' : 'Add another'}</summary>
          <Add list={list} graph={graph} onAdd={(also) => change(withAlso(list, also))} />
        </details>
      )}
    </div>
  );
};

export default Compare;
