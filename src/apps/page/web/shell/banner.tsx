import { useEffect, useState } from 'preact/hooks';
import { useConnection } from '../calls/connection.ts';
import { wake } from '../calls/retrying.ts';

/** How long the page reports that the connection is back, in milliseconds. */
const SAID = 4000;

/** Reports that the connection to the server was lost, and that it is back. */
export function Banner() {
  const { state, nextAttempt, version } = useConnection();
  const [welcomed, setWelcomed] = useState(0);
  useEffect(() => {
    if (version === 0) return;
    const timer = setTimeout(() => setWelcomed(version), SAID);
    return () => clearTimeout(timer);
  }, [version]);
  const isBack = state === 'connected' && welcomed < version;
  return (
    <div role="status" class="banner-room">
      {state === 'away' && (
        <p class="banner away">
          The server is unreachable. This page may be out of date.
          {nextAttempt !== null && <Countdown until={nextAttempt} />}
          <button type="button" onClick={wake}>
            Retry now
          </button>
        </p>
      )}
      {isBack && <p class="banner back">Reconnected.</p>}
    </div>
  );
}

function Countdown({ until }: { until: number }) {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 250);
    return () => clearInterval(timer);
  }, []);
  const seconds = Math.ceil((until - now) / 1000);
  // Hidden, since a screen reader would announce every second.
  return (
    <span aria-hidden="true"> {seconds > 0 ? `Retrying in ${seconds} s.` : 'Retrying…'} </span>
  );
}
