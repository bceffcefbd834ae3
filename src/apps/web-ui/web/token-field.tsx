import { useId, useState } from 'preact/hooks';
import { useServer } from './calls/server.ts';
import { storedToken, storeToken } from './calls/token.ts';

interface TokenInputProps {
  /** What needs the token, as in "to step the nodes". */
  readonly purpose: string;
  readonly onChange?: (token: string) => void;
}

/** Asks for the token if the server requires one to start simulations. */
export function TokenField({ onChange }: Pick<TokenInputProps, 'onChange'>) {
  const { value: server } = useServer();
  if (server === undefined || !server.mayStart || !server.needsToken) return null;
  return <TokenInput purpose="to start and cancel simulations" onChange={onChange} />;
}

/** Asks for the server's token, which is kept until the tab is closed. */
export function TokenInput({ purpose, onChange }: TokenInputProps) {
  const [token, setToken] = useState(storedToken);
  const id = useId();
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
        The token is required {purpose}. It is stored until you close this tab.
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
