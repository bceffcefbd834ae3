import { useId, useState } from 'preact/hooks';
import { useServer } from './calls/server.ts';
import { storedToken, storeToken } from './calls/token.ts';

/** Asks for the token if the server requires one. The token is kept until the tab is closed. */
export function TokenField({ onChange }: { onChange?: (token: string) => void }) {
  const { value: server } = useServer();
  const [token, setToken] = useState(storedToken);
  const id = useId();
  if (server === undefined || !server.mayStart || !server.needsToken) return null;
  return (
    <div class="field token">
      <label for={id}>Token</label>
      <input
        id={id}
        type="password"
        autocomplete="off"
        spellcheck={false}
        value={token}
        aria-describedby={`${id}-help`}
        onInput={({ currentTarget: { value } }) => {
          setToken(value);
          storeToken(value);
          onChange?.(value);
        }}
      />
      <p id={`${id}-help`} class="quiet">
        The token is required to start and cancel simulations. It is stored until you close this
        tab.
      </p>
    </div>
  );
}

/** The token field in its own form. */
export function TokenForm() {
  return (
    <form onSubmit={(event) => event.preventDefault()}>
      <TokenField />
    </form>
  );
}
