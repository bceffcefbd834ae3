import { type Spelling, spellResource } from '../../../base/errors/index.ts';
import { HAS_FLAG } from '../../../simulator/model/notation/setting-defaults.gen.ts';
import { spellFieldsOrFlags } from '../flags/spelling.ts';

/** The fields that a Simulation resource has in addition to the settings, as far as messages name them. */
const RESOURCE_FIELDS = ['name', 'deployment', 'nodesPerHost', 'parallelism'];

const spell = spellFieldsOrFlags(
  (path) => Object.hasOwn(HAS_FLAG, path.split('.')[0]) || RESOURCE_FIELDS.includes(path),
  spellResource,
);

/**
 * Spells settings for the messages of a pod: as fields of its Simulation, or else as the flags of the pod's command. A
 * pod starts one thread for each core that it may use, so it has no `jobs`.
 */
export const spellInPod: Spelling = (setting) =>
  setting === 'jobs' ? "the pod's CPU limit" : spell(setting);
