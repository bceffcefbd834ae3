/** The folder of `gossip configure --format env`. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { formatCount, shellPath, shellWord } from '../../../base/text/index.ts';
import { type OutputFile, writeOutputs } from '../output/write-outputs.ts';
import { notice } from '../terminal/print.ts';
import {
  type CertificateFlags,
  createCertificateFiles,
  describeAuthority,
  locateAuthority,
  locateCertificate,
} from './certificates.ts';
import { type DescribedNode, formatNodeFile, listServers, nameFiles } from './nodes.ts';
import { formatOffer, needsTokens } from './own-clocks.ts';
import { createTokenFiles, formatSetTokens } from './tokens.ts';

interface TextFile {
  readonly path: string;
  readonly text: string;
}

/** The longest line that `docker --env-file` reads, without its line break. Source: pkg/kvfile of docker/cli. */
const MAX_DOCKER_LINE_BYTES = 65_535;

/**
 * Writes a file for each node and one for the runner, and prints how to use them.
 *
 * @param results where the runner stores, if not in its default folder
 */
export async function writeFolder(
  folder: string,
  nodes: readonly DescribedNode[],
  resources: string,
  results?: string,
): Promise<void> {
  const simulation = join(folder, 'simulation.yaml');
  await writeFiles(folder, nodes, [{ path: simulation, content: resources }]);
  const { STRATEGY_DIR } = nodes[0].variables;
  const flags = [
    '--deployment node-services',
    ...(STRATEGY_DIR ? [`--strategies ${shellPath(STRATEGY_DIR)}`] : []),
    ...(results ? [`--results ${shellPath(results)}`] : []),
    `--hosts ${shellWord(nodes.map(({ address }) => address).join())}`,
  ];
  console.log(`Wrote the variables of ${formatCount(nodes.length, 'node')}.
${describePorts(nodes)}
Start each node, and then the runner:
  gossip node --variables ${shellPath(locateVariables(folder, nodes[0]))}
  gossip runner ${shellPath(simulation)} ${flags.join(' ')}`);
}

/**
 * Writes a file for each node that takes its own turns, and prints how to use them.
 *
 * @param tls the flags of their certificates, if they get any
 */
export async function writeFolderWithPeriod(
  folder: string,
  nodes: readonly DescribedNode[],
  period: string,
  tls?: CertificateFlags,
): Promise<void> {
  const [first] = nodes;
  const addresses = nodes.map(({ address }) => address);
  const variables = nodes.map((node) => node.variables);
  const tokens = needsTokens(first.variables) ? join(folder, 'tokens.env') : undefined;
  await writeFiles(folder, nodes, [
    ...(tokens ? createTokenFiles(tokens) : []),
    ...(tls ? await createCertificateFiles(folder, listServers(nodes), tls) : []),
  ]);
  const ca = tls && locateAuthority(folder).cert;
  const { cert, key } = locateCertificate(folder, nameFiles(first));
  const certificates = ca
    ? `Each node needs only its own .env, .pem and .key files, and clients trust it with ${ca}.\n${describeAuthority(folder)}\n`
    : '';
  const setTokens = tokens
    ? `Set the tokens in each shell that you use below:\n  ${formatSetTokens(tokens)}\n`
    : '';
  const nodeFlags = tls ? ` --tls-cert ${shellPath(cert)} --tls-key ${shellPath(key)}` : '';
  const insecure = tokens ? ' --insecure' : '';
  const clientFlags = ca ? ` --tls-ca ${shellPath(ca)}` : insecure;
  // The web UI sends GOSSIP_HOSTS_TOKEN to the nodes, and would ask its visitors for GOSSIP_TOKEN.
  const serve = tokens ? 'GOSSIP_TOKEN= gossip serve' : 'gossip serve';
  console.log(`Wrote the variables of ${formatCount(nodes.length, 'node')} with a period of ${period}. Each file's first line names its node.
${describePorts(nodes)}
${certificates}${setTokens}Start each node${tokens ? ', with a file in which it keeps its entries' : ''}:
  ${tokens ? `STATE_FILE=${nameFiles(first)}.state ` : ''}gossip node --variables ${shellPath(locateVariables(folder, first))}${nodeFlags}
Give one of them news, which is a value below their minimum:
  ${formatOffer(first.address, variables, ca)}
Look at another one, or at all of them under Nodes in the web UI:
  gossip inspect ${shellWord(addresses.at(-1)!)}${clientFlags}
  ${serve} --hosts ${shellWord(addresses.join())}${clientFlags}`);
}

/** Names the ports that must be free, and that a firewall must let through. */
function describePorts(nodes: readonly DescribedNode[]): string {
  const [clients, peers] = ['GRPC_PORT', 'PEER_PORT'].map((name) => {
    const [first, last] = [nodes[0], nodes.at(-1)!].map(({ variables }) => variables[name]);
    return first === last ? `port ${first}` : `ports ${first} to ${last}`;
  });
  return `They listen for clients on ${clients}, and for each other on the peer ${peers}.`;
}

function locateVariables(folder: string, node: DescribedNode): string {
  return join(folder, `${nameFiles(node)}.env`);
}

/** Returns the paths of the files of nodes that a folder has, apart from these. A user's own files and copies are not among them. */
async function findOtherFiles(folder: string, nodes: readonly DescribedNode[]): Promise<string[]> {
  const ids = new Set(nodes.map(({ id }) => id));
  const paths: string[] = [];
  for (const name of await readdir(folder).catch(() => [])) {
    const [, id] = /^node-(.+)\.env$/.exec(name) ?? [];
    if (id === undefined || ids.has(id)) continue;
    const path = join(folder, name);
    const text = await readFile(path, 'utf8').catch(() => '');
    if (!text.startsWith(/^\d+$/.test(id) ? '# "' : `# "${id}"`)) continue;
    paths.push(path, ...Object.values(locateCertificate(folder, nameFiles({ id }))));
  }
  return paths;
}

async function writeFiles(
  folder: string,
  nodes: readonly DescribedNode[],
  others: readonly OutputFile[],
): Promise<void> {
  const files = nodes.map((node) => ({
    path: locateVariables(folder, node),
    text: formatNodeFile(node.label, node.variables),
  }));
  const written = [...files.map(({ path, text }) => ({ path, content: text })), ...others];
  // The files of an earlier graph would start nodes that do not belong to this one.
  const obsolete = (await findOtherFiles(folder, nodes)).map((path) => ({ path, content: null }));
  // They go first: where names ignore case, one of them may be the file of a label whose case has changed.
  await writeOutputs(
    [...obsolete, ...written].map((file) => ({ ...file, flag: '--output' })),
    folder,
  );
  warnAboutDocker(files);
}

/** Warns about lines that shells and `gossip node --variables` read correctly, but Docker does not. */
function warnAboutDocker(files: readonly TextFile[]): void {
  const quotedNames = files.flatMap(({ text }) => text.match(/^\w+(?==')/gm) ?? []);
  for (const name of new Set(quotedNames))
    notice(
      `docker --env-file would keep the quotes around ${name} as part of its value: give Docker the path in the container with --env ${name}=PATH`,
    );
  const tooLong = files.filter(({ text }) =>
    text.split('\n').some((line) => Buffer.byteLength(line) > MAX_DOCKER_LINE_BYTES),
  );
  if (tooLong.length > 0)
    notice(
      `docker --env-file would reject ${formatCount(tooLong.length, 'file')} with a line of more than ${formatCount(MAX_DOCKER_LINE_BYTES, 'byte')}, such as ${tooLong[0].path}: mount the file into the container, and pass it to gossip node --variables`,
    );
}
