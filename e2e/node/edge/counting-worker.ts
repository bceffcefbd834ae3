/** The example's Worker, which also counts what Cloudflare bills. /counts returns that without waking the object. */
import example, { GossipNode as ExampleNode } from '../../../examples/edge/worker.ts';

const counts = { instances: 0, alarms: 0, setAlarms: 0, rows: 0, alarmDelay: 0 };

function countWrites(storage) {
  const { kv } = storage;
  return {
    transactionSync: (write) => storage.transactionSync(write),
    getAlarm: () => storage.getAlarm(),
    setAlarm(time) {
      counts.setAlarms++;
      counts.alarmDelay = time - Date.now();
      return storage.setAlarm(time);
    },
    kv: {
      get: (key) => kv.get(key),
      put(key, value) {
        counts.rows++;
        kv.put(key, value);
      },
      delete(key) {
        const existed = kv.delete(key);
        if (existed) counts.rows++;
        return existed;
      },
    },
  };
}

export class GossipNode extends ExampleNode {
  constructor(context, env) {
    const waitUntil = (work) => context.waitUntil(work);
    super({ storage: countWrites(context.storage), waitUntil }, env);
    counts.instances++;
  }

  alarm() {
    counts.alarms++;
    return super.alarm();
  }
}

export default {
  fetch: (request, env) =>
    request.url.endsWith('/counts') ? Response.json(counts) : example.fetch(request, env),
};
