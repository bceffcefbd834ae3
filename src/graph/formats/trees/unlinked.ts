import { msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import type { Collector } from '../collector.ts';
import type { ListedNode } from '../listed-graph.ts';
import { quotedList } from '../tables/cells.ts';
import type { Tree } from './tree.ts';

/** Unlike "servers" or "seeds", these are hardly ever settings. */
const DEVICES = /^(switches|routers|hosts|devices)$/i;

/**
 * Refuses a list of edges that names none of the devices beside it, but other nodes, which may be their ports.
 *
 * @param nodes those that the edges name
 */
export function checkUnlinked(
  nodes: readonly ListedNode[],
  beside: readonly Tree[],
  { reading, doubt }: Collector,
): void {
  const groups = beside.filter(({ key, children }) => DEVICES.test(key) && children.length > 0);
  if (groups.length === 0 || reading.inputFormat !== undefined) return;
  const ids = new Set(nodes.map(({ id }) => id));
  const unlinked = groups.find((group) => listTexts(group).every((text) => !ids.has(text)));
  const declared = new Set(groups.flatMap(listTexts));
  const others = [...ids].filter((id) => !declared.has(id));
  if (unlinked === undefined || others.length === 0) return;
  doubt(
    msg`the links name nothing in ${quoted(unlinked.key)}, but ${quotedList(others.slice(0, 3))}, which may be ports: write the names of the nodes in the links. If these are the nodes, remove ${quoted(unlinked.key)}, or in JSON, use ${setting({ inputFormat: 'json' })}`,
  );
}

/** Returns whatever could name the items of a group. In a list, that includes their positions. */
function listTexts({ children }: Tree): string[] {
  return children.flatMap((item) => [
    item.key,
    item.text,
    ...item.children.map(({ text }) => text),
  ]);
}
