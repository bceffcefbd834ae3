/** The data of `gossip configure --format json`. */
import type { PlannedSimulation } from '../../../simulator/plan/index.ts';
import { writeTexts, writeWithFiles } from '../output/write-texts.ts';
import { notice } from '../terminal/print.ts';
import {
  type CertificateFlags,
  createCertificateFiles,
  describeAuthority,
  locateAuthority,
  locateCertificate,
  locateCertificates,
} from './certificates.ts';
import { type DescribedNode, listServers, nameFiles } from './nodes.ts';
import { needsTokens } from './own-clocks.ts';
import { formatResources } from './resources.ts';
import { writeWithTokens } from './tokens.ts';

/** Writes or prints the nodes of a simulation, and the resources of their runner. */
export function writeJson(
  output: string | undefined,
  nodes: readonly DescribedNode[],
  planned: PlannedSimulation,
): Promise<void> {
  const { name, id, seed } = planned.plan;
  const resources = formatResources(planned);
  const data = { simulation: name, id, seed, nodes: nodes.map(toData), resources };
  return writeTexts(output, [formatJson(data)]);
}

/**
 * Writes or prints nodes that take their own turns. The data only has the paths of certificates.
 *
 * @param tls the flags of their certificates, if they get any
 */
export async function writeJsonWithPeriod(
  output: string | undefined,
  nodes: readonly DescribedNode[],
  seed: number,
  tls?: CertificateFlags,
): Promise<void> {
  const [{ variables }] = nodes;
  const folder = tls && locateCertificates(output, 'nodes');
  const files = folder ? await createCertificateFiles(folder, listServers(nodes), tls) : [];
  const text = formatJson({
    ...(variables.SEED && { seed }),
    ca: folder && locateAuthority(folder).cert,
    nodes: nodes.map((node) => ({
      ...toData(node),
      ...(folder && locateCertificate(folder, nameFiles(node))),
    })),
  });
  await (needsTokens(variables) ? writeWithTokens : writeWithFiles)(output, text, files, folder);
  if (folder)
    notice(
      `start each node with its "cert" as --tls-cert and its "key" as --tls-key, and give clients "ca". ${describeAuthority(folder)}`,
    );
}

function toData({ label, address, variables }: DescribedNode): object {
  return { label, address, variables };
}

function formatJson(data: object): string {
  return `${JSON.stringify(data, null, 2)}\n`;
}
