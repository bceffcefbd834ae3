/** Runs measurements beside hashicorp/memberlist. Needs Linux, root, TUN devices, iproute2, Python 3 and Go. */
import { loadavg } from 'node:os';
import { exitCode } from '../../testing/report.ts';
import { buildSystems, type Systems } from './systems.ts';

/** Measurements, by name. */
export type Rows = Record<string, (systems: Systems) => Promise<void>>;

/** Runs some of the measurements, and sets the exit code if one misses its target. */
export async function measureRows(
  rows: Rows,
  names: readonly string[],
  folder: string,
): Promise<void> {
  if (process.platform !== 'linux' || process.getuid!() !== 0)
    throw new Error('this measurement creates network namespaces: run it as root on Linux');
  // Frozen members cannot end by themselves.
  process.once('SIGTERM', () => process.exit(143));
  const systems = buildSystems(folder);
  console.log('Delays are one way.');
  for (const name of names) {
    await rows[name](systems);
    console.log(`load average after ${name}: ${loadavg()[0].toFixed(1)}`);
  }
  process.exitCode = exitCode();
}
