/** Holds the audit to what the source declares, so that nothing new goes untested. */
import { EPIDEMICS } from '../../../src/simulator/model/protocols/epidemics.ts';
import { namesWhere } from '../../../src/simulator/model/settings.ts';
import { FAULT_KINDS, FORMS } from './faults.ts';
import { PROTOCOLS, type Request } from './request.ts';
import { VALUES } from './settings.ts';

const SETTINGS = namesWhere(() => true);

/** Lists the declared settings and faults that have neither values nor an exemption. */
export function listUnknown(): string[] {
  return [
    ...SETTINGS.filter((name) => !VALUES[name]),
    ...FAULT_KINDS.filter((kind) => !FORMS[kind]),
  ];
}

/** Lists the settings, faults and protocols that can be drawn, but are in none of these requests. */
export function listUnused(requests: readonly Request[]): string[] {
  const used = new Set(
    requests.flatMap(({ flags, faults }) => [
      ...Object.keys(flags).filter((name) => flags[name] !== undefined),
      ...faults.map(({ kind }) => kind),
      ...`${flags.protocol}`.split(','),
    ]),
  );
  const settings = SETTINGS.filter((name) => Array.isArray(VALUES[name]));
  const protocols = [...Object.values(PROTOCOLS).flat(), ...Object.keys(EPIDEMICS)];
  const declared = new Set([...settings, ...FAULT_KINDS, ...protocols]);
  return [...declared.difference(used)];
}
