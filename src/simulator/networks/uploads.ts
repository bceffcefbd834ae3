/**
 * Reads each node's uplink rate from the node attribute `upload`, or from `host_bandwidth_up` as in the Shadow
 * simulator.
 */
import { msg, setting } from '../../base/errors/index.ts';
import { parseAmount } from '../../base/schema/units.ts';
import { quoted } from '../../base/text/index.ts';
import { isNumeric } from '../../graph/formats/numeric-attributes.ts';
import { type GraphSource, labelOf } from '../../graph/index.ts';
import { attributeTexts, findAttribute, listAttributes } from '../../graph/node-data/attributes.ts';
import { MAX_UPLOAD } from '../model/time/settings.ts';
import { graphError } from './graph-error.ts';

/**
 * Matches the name of the upload attribute. If the name includes a unit, as in `upload_mbit` or `upload (Mbit/s)`, the
 * unit's prefix (k, m or g) is captured.
 */
const UPLOAD = /^(?:upload|host_bandwidth_up)(?:[ _(]+([kmg])(?:bit|bit[/_]s|bps)\)?)?$/i;
const UNITS: Readonly<Record<string, string>> = { k: 'kbit', m: 'Mbit', g: 'Gbit' };
/**
 * Checks whether a name is that of the upload attribute. Names with a unit such as MBps do not count, because that unit
 * is bytes per second rather than bits.
 */
const isUpload = (name: string): boolean => UPLOAD.test(name) && !name.includes('Bps');
const FIELD = { field: 'spec.upload' };

/**
 * Returns the name of the node attribute that holds uplink rates, if there is one. A node table column takes precedence
 * over an attribute of the graph.
 */
export function findUploadAttribute(source: GraphSource): string | undefined {
  return source.nodeTable?.columns.find(isUpload) ?? findAttribute(source, { test: isUpload });
}

/**
 * Returns the uplink of each node in bits per second.
 *
 * @throws GossipError `input` if a node has no rate with a unit
 */
export function readUploads(source: GraphSource): Float64Array {
  const { graph, file } = source;
  const name = findUploadAttribute(source);
  const texts = name && attributeTexts(source, name);
  if (!texts) {
    throw graphError(
      file,
      msg`${setting({ upload: 'nodes' })} needs the node attribute "upload" or "host_bandwidth_up", but ${listAttributes(source, false)}: add the attribute with ${setting('nodeTable')}, or give all nodes one rate, such as ${setting({ upload: '20Mbit' })}`,
      FIELD,
    );
  }
  const unit = UNITS[UPLOAD.exec(name)![1]?.toLowerCase()] ?? '';
  return Float64Array.from(texts, (text, node) => {
    if (text === 'unlimited') return MAX_UPLOAD;
    const rate = parseAmount(isNumeric(text) ? `${text}${unit}` : text, 'rate');
    if (rate !== null && rate >= 1 && rate <= MAX_UPLOAD) return rate;
    const has = text === '' ? `no ${name}` : `the ${name} ${quoted(text)}`;
    throw graphError(
      file,
      msg`node ${quoted(labelOf(graph, node))} of the graph ${source.name} has ${has}: give each node a rate with a unit, such as 20Mbit or 1Gbit, or the word "unlimited"; to ignore the rates, use ${setting({ upload: 'unlimited' })}`,
      FIELD,
    );
  });
}
