import { parentPort, workerData } from 'node:worker_threads';
import { GossipError } from '../errors/index.ts';

/** A message from the thread of a check: its next step, an error, or its findings. */
export type CheckNews<Finding> =
  | { readonly step: Step }
  | { readonly refused: string }
  | { readonly findings: readonly Finding[] };

/** What the thread is doing. `idle` means that its event loop is empty, but the file is not loaded yet. */
export type Step = 'load' | 'idle' | 'check';

/** Loads and checks the file that checkCodeFile gave to this thread, and sends the findings. */
export async function answerCheck<Code, Finding>(
  load: (file: string) => Promise<Code>,
  check: (code: Code) => readonly Finding[],
): Promise<void> {
  const say = (news: CheckNews<Finding>) => parentPort!.postMessage(news);
  const idle = () => say({ step: 'idle' });
  process.once('beforeExit', idle);
  say({ step: 'load' });
  try {
    const code = await load(workerData);
    process.off('beforeExit', idle);
    say({ step: 'check' });
    say({ findings: check(code) });
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    say({ refused: error.message });
  }
}
