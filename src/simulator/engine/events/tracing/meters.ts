import { createDeliveries } from '../deliveries.ts';
import { createViews, watchBeliefs } from '../membership/views.ts';
import type { RunContext } from '../run-context.ts';
import type { TraceEvent } from './trace.ts';

/** Returns the meters of a broadcast run that also report what they record to `onEvent`. */
export function createTracingMeters(
  { time: { warmUp }, faults }: RunContext,
  onEvent: (event: TraceEvent) => void,
): { createDeliveries: typeof createDeliveries; createViews: typeof createViews } {
  const ms = (time: number) => (time - warmUp) / 1000;
  return {
    createDeliveries(...given) {
      const deliveries = createDeliveries(...given);
      let items = 0;
      return {
        ...deliveries,
        publish(sources, time) {
          deliveries.publish(sources, time);
          const item = items++;
          for (const node of sources)
            if (!faults.isAbsent(node, time))
              onEvent({ event: 'publish', time: ms(time), node, item });
        },
        deliver(node, item, from, time) {
          const isFirst = deliveries.deliver(node, item, from, time);
          onEvent({ event: 'deliver', time: ms(time), node, item, from });
          return isFirst;
        },
        restore(node, item, from, time) {
          const restored = deliveries.restore(node, item, from, time);
          if (restored) onEvent({ event: 'deliver', time: ms(time), node, item, from, restored });
          return restored;
        },
      };
    },
    createViews: (...given) =>
      watchBeliefs(createViews(...given), (node, peer, belief, time, isChange) => {
        if (isChange) onEvent({ event: 'believe', time: ms(time), node, peer, belief });
      }),
  };
}
