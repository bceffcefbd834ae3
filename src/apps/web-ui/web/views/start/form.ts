import { placeLink } from '../../place.ts';
import { type GeneratedGraph, generatedParam, parseGenerated } from './graph/generated.ts';

/** The graph of a simulation. */
export type GraphChoice =
  /** No graph: the simulation has a number of nodes, or a node table. */
  | { readonly kind: 'none'; readonly name: '' }
  /** An example that the server offers. */
  | { readonly kind: 'example'; readonly name: string }
  /** A graph of a stored simulation. */
  | { readonly kind: 'stored'; readonly folder: string; readonly name: string }
  /** A graph from one of the opened files. */
  | { readonly kind: 'file'; readonly name: string }
  /** A graph that is generated when the simulation starts. */
  | GeneratedGraph;

/** The choice of no graph. */
export const NO_GRAPH: GraphChoice = { kind: 'none', name: '' };

/** The contents of the form. Values are stored as the user typed them, and an empty string stands for the default. */
export interface Form {
  readonly graph: GraphChoice | null;
  /** The name of the question, which decides what is unfolded, and whether the form starts a search. */
  readonly question: string;
  readonly name: string;
  readonly algorithms: readonly string[];
  /** The values of the spec's fields, by field name. */
  readonly fields: Readonly<Record<string, string>>;
  /** The text entered for each parameter of a strategy or protocol, by name: one value, or a list to sweep. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The options for reading the graph's file, by field name. */
  readonly reading?: Readonly<Record<string, string>>;
}

/**
 * The name of the "also run without faults" checkbox, which is not a field of the Simulation spec. If it is checked,
 * each simulation that has faults is also run without faults, as a control.
 */
export const CONTROL = 'control';
/** The name of the form's YAML file. */
export const FORM_FILE = 'form.yaml';
/** The prefix of a parameter's name in a URL, and among the names of controls. */
export const PARAMETER = 'parameter.';
/** The prefix of an option for reading the graph's file in a URL. */
const READING = 'read.';
/** Matches the URL parameters that are not fields of the spec. */
const NON_SPEC_PARAM = /^(graph|question|name|algorithm|(parameter|read)\..*)$/s;

/** Parses the form from the parameters of the URL. */
export function parseForm(params: URLSearchParams): Form {
  const algorithms = [...new Set(params.getAll('algorithm'))];
  const withPrefix = (prefix: string) =>
    Object.fromEntries(
      [...params]
        .filter(([name]) => name.startsWith(prefix))
        .map(([name, value]) => [name.slice(prefix.length), value]),
    );
  return {
    graph: parseGraph(params.get('graph') ?? ''),
    question: params.get('question') ?? '',
    name: params.get('name') ?? '',
    algorithms: algorithms.length === 0 ? ['default'] : algorithms,
    fields: Object.fromEntries([...params].filter(([field]) => !NON_SPEC_PARAM.test(field))),
    parameters: withPrefix(PARAMETER),
    reading: withPrefix(READING),
  };
}

/** Returns the link to a form with these contents, the inverse of parseForm. */
export function formLink(form: Form): string {
  const { graph, question, name, algorithms, fields, parameters, reading = {} } = form;
  return placeLink('start', {
    graph: graph === null ? '' : graphParam(graph),
    question,
    name,
    algorithm: algorithms,
    ...fields,
    ...addPrefix(PARAMETER, parameters),
    ...addPrefix(READING, reading),
  });
}

function addPrefix(prefix: string, texts: Form['fields']): Form['fields'] {
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [prefix + name, text]));
}

/** Returns the changes that choose another graph. The options for reading belong to the previous graph's file. */
export function withGraph(graph: GraphChoice | null): Partial<Form> {
  return { graph, reading: {} };
}

/**
 * Formats a graph for the URL: "example/karate", "stored/<folder>/karate", "file/karate", "generated/grid/rows=3" or
 * "none".
 */
export function graphParam(graph: GraphChoice): string {
  if (graph.kind === 'none') return 'none';
  if (graph.kind === 'generated') return `generated/${generatedParam(graph)}`;
  return graph.kind === 'stored'
    ? `stored/${graph.folder}/${graph.name}`
    : `${graph.kind}/${graph.name}`;
}

/** Parses a string produced by `graphParam`. Returns null if it is invalid. */
export function parseGraph(text: string): GraphChoice | null {
  if (text === 'none') return NO_GRAPH;
  const [kind, ...parts] = text.split('/');
  if (kind === 'generated') return parseGenerated(parts);
  const name = parts.at(-1) ?? '';
  if (name === '') return null;
  if ((kind === 'example' || kind === 'file') && parts.length === 1) return { kind, name };
  if (kind === 'stored' && parts.length === 2) return { kind, folder: parts[0], name };
  return null;
}

/** Returns the text of a control: a field, `name` or `parameter.<name>`. */
export function textOf({ name, fields, parameters }: Form, control: string): string {
  if (control.startsWith(PARAMETER)) return parameters[control.slice(PARAMETER.length)] ?? '';
  return control === 'name' ? name : (fields[control] ?? '');
}

/** Returns the changes that set the text of a control. */
export function withText(
  { fields, parameters }: Form,
  control: string,
  text: string,
): Partial<Form> {
  if (control.startsWith(PARAMETER))
    return { parameters: { ...parameters, [control.slice(PARAMETER.length)]: text } };
  return control === 'name' ? { name: text } : { fields: { ...fields, [control]: text } };
}

/** Splits the text of a field at its commas. */
export function splitList(text = ''): string[] {
  return text.split(',').flatMap((item) => item.trim() || []);
}
