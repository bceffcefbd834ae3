import { type Spelling, spellResource } from '../../../base/errors/index.ts';
import { HAS_FLAG } from '../../../model/setting-defaults.gen.ts';
import { spellFlag } from '../../../simulation/requests/to-flags.ts';

/** The fields that a Simulation resource has in addition to the settings, as far as messages name them. */
const RESOURCE_FIELDS = ['name', 'deployment', 'nodesPerHost', 'parallelism'];

/** Spells settings for the messages of a pod: as fields of its Simulation, or else as the flags of the pod's command. */
export const spellInPod: Spelling = (setting) => {
  // A pod starts one thread for each core that it may use.
  if (setting === 'jobs') return "the pod's CPU limit";
  const names = typeof setting === 'string' ? [setting.split('.')[0]] : Object.keys(setting);
  const isField = (name: string) => Object.hasOwn(HAS_FLAG, name) || RESOURCE_FIELDS.includes(name);
  return names.every(isField) ? spellResource(setting) : spellFlag(setting);
};
