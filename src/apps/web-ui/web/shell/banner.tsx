import { useEffect, useState } from 'preact/hooks';
import { useConnection } from '../calls/connection.ts';
import { retryNow } from '../calls/retrying.ts';

const RECONNECTED_BANNER_MS = 4000;

/** A banner that appears when the connection to the server is lost, and briefly when it is restored. */
export function Banner() {
  const { state, nextAttempt, version } = useConnection();
  const [welcomed, setWelcomed] = useState(0);
  useEffect(() => {
    if (version === 0) return;
    const timer = setTimeout(() => setWelcomed(version), RECONNECTED_BANNER_MS);
    return () => clearTimeout(timer);
  }, [version]);
  const isBack = state === 'connected' && welcomed < version;
  return (
    <div role="status" class="banner-room">
      {state === 'away' && (
        <p class="banner away">
          The server is unreachable. This page may be out of date.
          {nextAttempt !== null && <Countdown until={nextAttempt} />}
          <button type="button" onClick={retryNow}>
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
  // Hide the countdown from screen readers, which would otherwise announce it every second.
  return (
    <span aria-hidden="true"> {seconds > 0 ? `Retrying in ${seconds} s.` : 'Retrying…'} </span>
  );
}
