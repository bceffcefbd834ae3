/** Shrinks and explains what a search has found. */
import { inputError } from '../../base/errors/index.ts';
import type { FuzzResult } from '../../simulator/fuzz/public.ts';
import type { Finding } from '../../simulator/fuzz/run-case.ts';
import { runVariant, shrink } from '../../simulator/fuzz/shrink.ts';
import type { Target } from '../../simulator/fuzz/target.ts';
import { drawDiagram } from './diagram.ts';
import { explain } from './explanation.ts';
import { formatSteps } from './steps.ts';

/** A finding, and the time for shrinking it, in milliseconds. */
export interface DiagnosisRequest {
  readonly finding: Finding;
  readonly budget: number;
}

/** Why a case fails. */
export type Diagnosis = Pick<FuzzResult, 'isOutOfTime' | 'cause' | 'explanation' | 'diagram'>;

/**
 * Shrinks a finding, and explains the result.
 *
 * @param onShrunk called with ever simpler cases, and last with the one that is explained
 * @throws GossipError `input` if the case does not fail again; the signal's reason if it aborts
 */
export async function diagnose(
  target: Target,
  { finding, budget }: DiagnosisRequest,
  onShrunk: (finding: Finding) => void,
  signal?: AbortSignal,
): Promise<Diagnosis> {
  const again = await runVariant(target, finding, finding.case, signal);
  if (!again?.violations.length) {
    throw inputError(
      'a case failed once, but not when it ran again, so the protocol is not deterministic: keep its state in what "start" returns, and draw with node.random; "gossip protocols check" finds such mistakes',
    );
  }
  const timeout = AbortSignal.timeout(Math.ceil(budget));
  const limit = signal ? AbortSignal.any([signal, timeout]) : timeout;
  const shrunk = await shrink(target, finding, limit, onShrunk);
  const isOutOfTime = timeout.aborted;
  onShrunk(shrunk);
  const cause = await describeCause(target, shrunk, limit);
  const [explanation] = await explain(
    await target.plan(shrunk.settings),
    [shrunk.violations[0]],
    signal,
  );
  return {
    isOutOfTime,
    cause,
    explanation: formatSteps(explanation),
    diagram: drawDiagram(explanation),
  };
}

/** Kinder networks, each with what a case needs if it passes there. */
const KINDER_NETWORKS = [
  [{ jitter: undefined }, 'jitter, which delays and reorders messages: it passes without jitter'],
  [{ jitter: undefined, latency: '1ms' }, 'a high enough latency: it passes with a constant 1ms'],
] as const;

/** Implements `FuzzResult.cause`. After the signal aborts, it tries no further network. */
async function describeCause(
  target: Target,
  finding: Finding,
  signal: AbortSignal,
): Promise<string | null> {
  if (Object.keys(finding.settings.faults ?? {}).length > 0) return null;
  for (const [network, need] of KINDER_NETWORKS) {
    const isSame = Object.entries(network).every(
      ([name, value]) => finding.settings[name] === value,
    );
    if (isSame) continue;
    const kinder = { ...target, given: { ...target.given, ...network } };
    try {
      const trial = await runVariant(kinder, finding, finding.case, signal);
      if (trial?.violations.length === 0) return `This case needs no fault, only ${need}.`;
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }
  return 'This case needs no fault.';
}
