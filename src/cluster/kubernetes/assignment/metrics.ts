import type { Metric } from '../../telemetry/metrics/index.ts';
import { PHASES, type ProgressKeeper } from './progress.ts';

const COUNTS = {
  runs: ['gossip_runner_runs', 'Runs assigned to this runner.'],
  runsDone: ['gossip_runner_runs_done', 'Assigned runs that are finished.'],
  hosts: ['gossip_runner_hosts', 'Hosts that hold the nodes; 0 if runs are played in memory.'],
  hostsReady: ['gossip_runner_hosts_ready', 'Hosts that are ready.'],
} as const;

/** Returns the metrics of the progress of a runner or worker. */
export function runnerMetrics(progress: ProgressKeeper): Metric[] {
  return [
    ...Object.entries(COUNTS).map(
      ([field, [name, help]]): Metric => ({
        name,
        type: 'gauge',
        help,
        read: () => progress.now()[field as keyof typeof COUNTS],
      }),
    ),
    {
      name: 'gossip_runner_phase',
      type: 'gauge',
      help: 'Phase of the runner: 1 for the current phase, 0 for the others.',
      labels: ['phase'],
      read: () => PHASES.map((phase) => [{ phase }, Number(progress.now().phase === phase)]),
    },
    {
      name: 'gossip_runner_phase_seconds',
      type: 'gauge',
      help: 'Time that the runner has spent in each phase.',
      labels: ['phase'],
      read: () => Object.entries(progress.seconds()).map(([phase, spent]) => [{ phase }, spent]),
    },
  ];
}
