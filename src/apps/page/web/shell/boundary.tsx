import type { ComponentChildren } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import { errorText } from '../calls/use-request.ts';
import { placeLink } from '../place.ts';

/** Thrown if code of the page cannot be loaded: the server is unreachable or has a newer version of the page. */
export class PartMissing extends Error {
  override readonly name = 'PartMissing';
}

/** Shows an error of the components below it, and ways to continue. */
export function Boundary({ children }: { children: ComponentChildren }) {
  const [error, tryAgain] = useErrorBoundary((error) => console.error(error));
  if (error === undefined) return <>{children}</>;
  // Browsers do not retry an import that failed, so only reloading the page helps.
  const isMissing = error instanceof PartMissing;
  return (
    <div role="alert" class="notice">
      <h1>This page could not be displayed</h1>
      <p class="wrong">{errorText(error)}</p>
      {isMissing && <p>The server is unreachable, or it has a newer version of this page.</p>}
      <p>Stored results are safe, and running simulations continue.</p>
      <p class="row">
        {!isMissing && (
          <button type="button" class="main" onClick={tryAgain}>
            Try again
          </button>
        )}
        <button type="button" class={isMissing ? 'main' : ''} onClick={() => location.reload()}>
          Reload the page
        </button>
        <a href={placeLink('simulations')}>All simulations</a>
      </p>
    </div>
  );
}
