import { jsonLog } from '../base/log.ts';
import { toRecord } from '../base/schema/record.ts';
import { quoted } from '../base/text/index.ts';
import { parseNamedAddress } from '../transport/names.ts';
import { describeNearMisses, rejectNearMisses } from './near-misses.ts';
import type { NodeServiceOptions } from './options.ts';
import { validateOptions } from './settings.ts';
import {
  DEFAULT_PORT,
  NODE_VARIABLES,
  namesParameter,
  OPTION_VARIABLES,
  parseParameters,
  parseTags,
} from './variables.ts';

const KNOWN = Object.keys(NODE_VARIABLES.shape);

/**
 * Reads the options of a node from environment variables, such as `process.env` or the bindings of a worker. `port` is
 * `GRPC_PORT`, on which the caller may serve the node.
 *
 * @param warn receives the warnings about misspelled names, and about variables that are set but unused
 * @param ignored the variables to leave unread, because the caller sets their options itself
 * @throws GossipError `input` with a line for each variable that is missing or invalid
 */
export function readNodeOptions(
  environment: Readonly<Record<string, unknown>>,
  warn: NodeServiceOptions['log'] = jsonLog,
  ignored: readonly string[] = [],
): NodeServiceOptions & { readonly port: number } {
  const problems: string[] = [];
  const texts = KNOWN.map((name) => [
    name,
    ignored.includes(name) ? undefined : environment[name]?.toString(),
  ]);
  const variables = NODE_VARIABLES.parse(Object.fromEntries(texts));
  const {
    NEIGHBORS,
    COMMUNITY_NEIGHBORS,
    NODE_VALUE,
    PARAMETERS = [],
    RANDOM_INITIALIZATION,
    GOSSIP_TOKEN,
    REQUIRE_TOKEN,
  } = variables;

  const hasParameters = PARAMETERS.some(namesParameter);

  // These come first, because they may explain an error.
  const warnings = [
    ...describeNearMisses(environment, KNOWN),
    ...(PARAMETERS.length > 0 && !hasParameters ? [IGNORED_PARAMETERS] : []),
  ];
  for (const warning of warnings) warn(warning, { node: variables.HOSTNAME });

  for (const [name, given] of Object.entries({ RANDOM_INITIALIZATION, REQUIRE_TOKEN })) {
    if (typeof given === 'string')
      problems.push(`${name} is ${quoted(given)}: it must be True or False`);
  }
  if (RANDOM_INITIALIZATION === false && NODE_VALUE === undefined)
    problems.push(
      'NODE_VALUE is missing: it must be an integer, since RANDOM_INITIALIZATION is False',
    );
  if (REQUIRE_TOKEN === true && !GOSSIP_TOKEN)
    problems.push(
      'GOSSIP_TOKEN is missing or empty: it must be the token, since REQUIRE_TOKEN is True',
    );

  const names = (NEIGHBORS || []).map((neighbor) => parseNamedAddress(neighbor)?.name);
  const stranger = COMMUNITY_NEIGHBORS?.find((name) => !names.includes(name));
  if (stranger !== undefined)
    problems.push(
      `COMMUNITY_NEIGHBORS names ${quoted(stranger)}: it must name only nodes that are in NEIGHBORS`,
    );

  const parameters = parseParameters(hasParameters ? PARAMETERS : []);
  if (parameters === null)
    problems.push(
      `PARAMETERS is ${quoted(PARAMETERS.join())}: it must name each parameter once, with its values, as in power=1,2,mode=fast`,
    );
  for (const name of Object.keys(parameters ?? {})) {
    const variable = OPTION_VARIABLES.get(`parameters.${name}`);
    if (variable && environment[variable])
      problems.push(`${variable} and PARAMETERS both set ${name}: remove one of them`);
  }

  // Other programs use these two names too.
  const { ZONE, TAGS } =
    variables.JOIN || variables.GOSSIP_PERIOD ? variables : NODE_VARIABLES.parse({});
  const tags = TAGS && parseTags(TAGS);
  if (tags === null)
    problems.push(
      `TAGS is ${quoted(TAGS!.join())}: it must name each key once, with commas between the tags and without quotes, as in role=web,port=80`,
    );

  const given = toOptions(parameters ?? {}, {
    ...variables,
    ZONE,
    TAGS: tags ?? undefined,
    GRPC_PORT: variables.GRPC_PORT ?? DEFAULT_PORT,
    NODE_VALUE: RANDOM_INITIALIZATION === true ? undefined : NODE_VALUE,
    GOSSIP_TOKEN: GOSSIP_TOKEN || undefined,
    COMMUNITY_NEIGHBORS:
      COMMUNITY_NEIGHBORS && names.map((name) => Number(COMMUNITY_NEIGHBORS.includes(name!))),
  });
  return validateOptions(given, problems);
}

/** Like `readNodeOptions`, for a process that only runs nodes. It also throws the errors of `rejectNearMisses`. */
export function readProgramOptions(
  environment: Readonly<Record<string, unknown>>,
  ignored?: readonly string[],
): NodeServiceOptions & { readonly port: number } {
  rejectNearMisses(environment, KNOWN);
  return readNodeOptions(environment, jsonLog, ignored);
}

/** Like `readProgramOptions`, for a program that saves a node with a period unless STATE_FILE says otherwise. */
export function readServeOptions(
  environment: Readonly<Record<string, unknown>>,
  ignored?: readonly string[],
): NodeServiceOptions & { readonly port: number; readonly savesByDefault: boolean } {
  return { ...readProgramOptions(environment, ignored), savesByDefault: !environment.STATE_FILE };
}

const IGNORED_PARAMETERS =
  'PARAMETERS is ignored, because it has no name=value: if it is meant for Gossip, write it as in power=1,2,mode=fast';

function toOptions(
  parameters: Readonly<Record<string, readonly string[]>>,
  values: Readonly<Record<string, unknown>>,
): NodeServiceOptions & { port: number } {
  const listed = new Map(
    Object.keys(parameters).map((name) => [`parameters.${name}`, `${name} in PARAMETERS`]),
  );
  const options: Record<string, unknown> = {
    ...(listed.size > 0 && { parameters }),
    nameOption: (option: string) => listed.get(option) ?? OPTION_VARIABLES.get(option) ?? option,
  };
  for (const [path, variable] of OPTION_VARIABLES) {
    const value = values[variable];
    if (value === undefined) continue;
    const [option, key] = path.split('.');
    options[option] = key === undefined ? value : { ...toRecord(options[option]), [key]: value };
  }
  return options as unknown as NodeServiceOptions & { port: number };
}
