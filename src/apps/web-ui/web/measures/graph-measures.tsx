import { useCall } from '../calls/use-request.ts';
import './measures.css';
import { useState } from 'preact/hooks';
import type { GraphMeasure } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { Scroll } from '../table.tsx';
import { MAIN_MEASURES, measureText } from './words.ts';

const NAMES = Object.keys(MAIN_MEASURES);

export interface GraphMeasuresProps {
  readonly folder: string;
  readonly graph: string;
}

/** Shows the main measures of a graph. The user can expand it to see all measures with explanations. */
export default function GraphMeasures({ folder, graph }: GraphMeasuresProps) {
  const [isOpen, setOpen] = useState(false);
  const mainMeasures = useMeasures(folder, graph, NAMES);
  const found = new Map(mainMeasures.value?.measures.map((measure) => [measure.name, measure]));
  return (
    <section
      class="graph-measures"
      aria-label={`Measures of ${graph}`}
      aria-busy={mainMeasures.isPending}
    >
      {mainMeasures.error === undefined ? (
        <dl class="telling">
          {NAMES.map((name) => (
            <Measure key={name} term={MAIN_MEASURES[name]} measure={found.get(name)} />
          ))}
        </dl>
      ) : (
        <p class="quiet">Measures are not available: {mainMeasures.error}</p>
      )}
      {mainMeasures.value && (
        <p class="quiet remark">
          Community detection is randomized and uses this simulation's seed. The graph preview and
          other seeds may find more or fewer communities.
        </p>
      )}
      {mainMeasures.value?.remarks.map((remark) => (
        <p key={remark} class="quiet remark">
          {remark}
        </p>
      ))}
      {mainMeasures.value && (
        <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary>All measures</summary>
          {isOpen && <AllMeasures folder={folder} graph={graph} />}
        </details>
      )}
    </section>
  );
}

/** Requests measures of a graph. An empty list requests all measures. */
function useMeasures(folder: string, graph: string, measures: readonly string[]) {
  return useCall('measureGraph', { folder, graph, measures: [...measures] });
}

function Measure({ term, measure }: { term: string; measure: GraphMeasure | undefined }) {
  return (
    <div title={measure?.meaning}>
      <dt>
        {term}
        {measure && <span class="unseen"> ({measure.meaning})</span>}
      </dt>
      <dd>{measure === undefined ? '…' : measureText(measure)}</dd>
    </div>
  );
}

function AllMeasures({ folder, graph }: { folder: string; graph: string }) {
  const { value, error } = useMeasures(folder, graph, []);
  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (!value) return <p class="quiet">Measuring…</p>;
  return (
    <>
      <Scroll label="All measures" isTall>
        <dl class="all">
          {value.measures.map((measure) => (
            <div key={measure.name}>
              <dt>{measure.name}</dt>
              <dd>{measureText(measure, 5)}</dd>
              <dd class="meaning">{measure.meaning}</dd>
            </div>
          ))}
        </dl>
      </Scroll>
      {value.remarks.map((remark) => (
        <p key={remark} class="quiet remark">
          {remark}
        </p>
      ))}
    </>
  );
}
