import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { SimulationClient } from '../calls/client.ts';
import { onTokenRefused, storedToken, storeToken } from '../calls/token.ts';
import { errorText } from '../calls/use-request.ts';
import { Mark } from './header.tsx';

interface TokenGateProps {
  readonly client: SimulationClient;
  readonly children: ComponentChildren;
}

/** Replaces its children with a prompt for the token, for as long as the server refuses calls without the right one. */
export function TokenGate({ client, children }: TokenGateProps) {
  const [isRefused, setRefused] = useState(false);
  useLayoutEffect(() => onTokenRefused(() => setRefused(true)), []);
  if (!isRefused) return <>{children}</>;
  return <TokenPrompt client={client} onAccepted={() => setRefused(false)} />;
}

function TokenPrompt({ client, onAccepted }: { client: SimulationClient; onAccepted: () => void }) {
  const input = useRef<HTMLInputElement>(null);
  const [problem, setProblem] = useState('');

  function tryStoredToken(): void {
    setProblem('');
    if (storedToken() === '') return;
    client.getServer({}).then(onAccepted, (error) => setProblem(errorText(error)));
  }

  function submit(event: Event): void {
    event.preventDefault();
    storeToken(input.current!.value);
    tryStoredToken();
  }

  useEffect(() => {
    input.current!.focus();
    tryStoredToken();
    // A link can bring the token while the prompt is open.
    addEventListener('hashchange', tryStoredToken);
    return () => removeEventListener('hashchange', tryStoredToken);
  }, []);

  return (
    <main>
      <form class="notice token-prompt" onSubmit={submit}>
        <Mark />
        <h1>This server requires a token</h1>
        <div class="field">
          <label for="token">Token</label>
          <input id="token" ref={input} type="password" required aria-describedby="token-help" />
          <p id="token-help" class="quiet">
            Enter the server's <code>GOSSIP_TOKEN</code>, or open the whole URL that the command
            printed. The token is stored until you close this tab.
          </p>
          <p role="alert" class="wrong">
            {problem}
          </p>
        </div>
        <button type="submit" class="main">
          Continue
        </button>
      </form>
    </main>
  );
}
