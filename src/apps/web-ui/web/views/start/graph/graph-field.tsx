import { openFiles } from '../../../files.ts';
import { Field, FileButton, Radios } from '../field.tsx';
import { type GraphChoice, graphParam, parseGraph } from '../form.ts';
import { type GeneratedGraph, generatedGraph, PAGE_FAMILIES } from './generated.ts';
import type { GraphOptions } from './graph-options.ts';

/** Selects the graph: none, an example, a graph from an opened file, a stored graph, or a generated graph. */
export function GraphField({
  options,
  chosen,
  problem,
  onChange,
}: {
  options: GraphOptions;
  chosen: GraphChoice | null;
  problem?: string;
  onChange: (graph: GraphChoice | null) => void;
}) {
  const groups = [
    ['Your files', options.files],
    ['Examples', options.examples],
    ['Stored graphs', options.stored],
  ] as const;
  const all = ['none', ...groups.flatMap(([, graphs]) => graphs.map(graphParam))];
  const value = chosen === null ? '' : graphParam(chosen);
  return (
    <Field
      label="Graph"
      problem={problem}
      help="You can also drop a graph file anywhere on this page."
    >
      {(described) => (
        <span class="row">
          <select
            {...described}
            class="grow"
            value={value}
            onChange={({ currentTarget }) => onChange(parseGraph(currentTarget.value))}
          >
            {value === '' && <option value="">Select a graph</option>}
            <option value="none">No graph, only a number of nodes</option>
            {chosen !== null && !all.includes(value) && (
              <option value={value}>
                {chosen.kind === 'generated' ? 'A generated graph' : chosen.name}
              </option>
            )}
            {groups.map(
              ([title, graphs]) =>
                graphs.length > 0 && (
                  <optgroup key={title} label={title}>
                    {graphs.map((graph) => (
                      <option key={graphParam(graph)} value={graphParam(graph)}>
                        {graph.name}
                      </option>
                    ))}
                  </optgroup>
                ),
            )}
          </select>
          <FileButton label="Open graph file…" isMultiple onFiles={openFiles} />
          <button
            type="button"
            aria-pressed={chosen?.kind === 'generated'}
            onClick={() => onChange(generatedGraph(PAGE_FAMILIES[0]))}
          >
            Generate
          </button>
        </span>
      )}
    </Field>
  );
}

/** Selects a family of graphs and its parameters. */
export function Sliders({
  graph,
  onChange,
}: {
  graph: GeneratedGraph;
  onChange: (graph: GeneratedGraph) => void;
}) {
  const family = PAGE_FAMILIES.find(({ name }) => name === graph.family)!;
  const { parameters } = graph;
  const change = (name: string, value: number) =>
    onChange(generatedGraph(family, { ...parameters, [name]: value }));
  return (
    <div class="generated">
      <fieldset class="pills">
        <legend class="unseen">Kind of graph</legend>
        <Radios
          options={PAGE_FAMILIES}
          chosen={family}
          onChange={(option) => onChange(generatedGraph(option))}
        />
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
