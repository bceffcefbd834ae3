import { useId } from 'preact/hooks';
import { PAGE_FAMILIES } from './families.ts';
import { type GeneratedGraph, generatedGraph } from './generated.ts';

/** Selects a family of graphs and its parameters. */
export function Sliders({
  graph,
  onChange,
}: {
  graph: GeneratedGraph;
  onChange: (graph: GeneratedGraph) => void;
}) {
  const id = useId();
  const family = PAGE_FAMILIES.find(({ name }) => name === graph.family)!;
  const { parameters } = graph;
  const change = (name: string, value: number) =>
    onChange(generatedGraph(family, { ...parameters, [name]: value }));
  return (
    <div class="generated">
      <fieldset class="families">
        <legend class="unseen">Kind of graph</legend>
        {PAGE_FAMILIES.map((one) => (
          <label key={one.name} class="pill">
            <input
              type="radio"
              name={id}
              checked={one === family}
              onChange={() => onChange(generatedGraph(one))}
            />
            {one.title}
          </label>
        ))}
      </fieldset>
      <p class="quiet">{family.summary}</p>
      {family.sliders.map(({ name, label, low, high, step }) => (
        <label key={name} class="slider">
          <span>{label}</span>
          <input
            type="range"
            min={low}
            max={high}
            step={step}
            value={parameters[name]}
            onInput={({ currentTarget }) => change(name, Number(currentTarget.value))}
          />
          <output>{parameters[name]}</output>
        </label>
      ))}
      <button type="button" onClick={() => change('seed', (parameters.seed % 999) + 1)}>
        Another graph of this kind
      </button>
    </div>
  );
}
