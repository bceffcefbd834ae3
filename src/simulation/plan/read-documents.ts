import { readChunks } from '../../graph/formats/read-chunks.ts';
import type { YamlDocument } from './yaml/yaml.ts';

/** Reads the documents of a YAML file without resources. Throws GossipError `input` with the file and the line. */
export async function readDocuments(file: string): Promise<YamlDocument[]> {
  // Loaded lazily, because threads that only play need no YAML parser.
  const { readYaml } = await import('./yaml/yaml.ts');
  return readYaml(file, readChunks(file));
}
