import { hostname } from 'node:os';
import { logsFolder, openStorage } from '../../../simulation/storage/index.ts';

/** Timeout in milliseconds. A pod has little time to exit, and the storage may be unreachable. */
const PATIENCE = 5000;

/**
 * Stores the log of this pod beside the results, where it remains after the pod is deleted. Replaces an earlier log of
 * the same pod.
 *
 * @param folder the simulation's folder in `results`
 * @throws the errors of openStorage and Storage.put, and a TimeoutError
 */
export async function storeLog(results: string, folder: string, text: string): Promise<void> {
  const signal = AbortSignal.timeout(PATIENCE);
  const late = new Promise<never>((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason));
  });
  const pod = process.env.GOSSIP_POD || hostname();
  const key = `${logsFolder(folder)}/${pod}.log`;
  const store = async () => {
    const storage = await openStorage(results, process.env, { signal });
    await storage.put(key, text, { contentType: 'text/plain' });
  };
  await Promise.race([store(), late]);
}
