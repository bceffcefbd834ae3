import { useEffect, useState } from 'preact/hooks';
import { useClient } from '../../calls/client.ts';
import { tokenHeaders } from '../../calls/token.ts';
import { errorText } from '../../calls/use-request.ts';

/** Cancels a queued or running job. */
export function useCancel(id: string): {
  /** Whether cancellation was requested and not refused. */
  readonly isEnding: boolean;
  /** The reason why cancellation was refused, or an empty text. */
  readonly problem: string;
  readonly cancel: () => Promise<void>;
} {
  const client = useClient();
  const [isEnding, setEnding] = useState(false);
  const [problem, setProblem] = useState('');
  useEffect(() => {
    setEnding(false);
    setProblem('');
  }, [id]);
  async function cancel() {
    setEnding(true);
    setProblem('');
    try {
      await client.cancelSimulation({ id }, { headers: tokenHeaders() });
    } catch (error) {
      setProblem(errorText(error));
      setEnding(false);
    }
  }
  return { isEnding, problem, cancel };
}
