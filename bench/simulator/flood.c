/*
 * The plain loop that the event engine is measured against: flooding with a binary heap, ordered by time and sequence.
 * A node's items are a bit mask, and nothing is measured but the sum of the times of first deliveries.
 *
 * The file, all uint32 in this machine's byte order: nodes n, entries m, items k (at most 32), the time between
 * them; n + 1 offsets; m neighbors; m delays; k sources. Times are in microseconds. Printed: seconds, events, the sum of the times.
 */
#include "input.h"

typedef struct {
  uint64_t key; /* time, then sequence */
  uint32_t to, from : 27, item : 5;
} Event;

static Event *heap;
static size_t size;

static void push(Event event) {
  size_t at = size++;
  for (; at > 0 && heap[(at - 1) / 2].key > event.key; at = (at - 1) / 2) heap[at] = heap[(at - 1) / 2];
  heap[at] = event;
}

static Event pop(void) {
  const Event first = heap[0], last = heap[--size];
  size_t at = 0;
  for (size_t child = 1; child < size; at = child, child = 2 * at + 1) {
    child += child + 1 < size && heap[child + 1].key < heap[child].key;
    if (heap[child].key >= last.key) break;
    heap[at] = heap[child];
  }
  heap[at] = last;
  return first;
}

int main(int argc, char **argv) {
  FILE *file = argc == 2 ? fopen(argv[1], "rb") : NULL;
  if (file == NULL) {
    fprintf(stderr, "usage: flood FILE\n");
    return 1;
  }
  const uint32_t *counts = read_words(file, 4);
  const uint32_t nodes = counts[0], entries = counts[1], items = counts[2], interval = counts[3];
  const uint32_t *offsets = read_words(file, nodes + 1);
  const uint32_t *neighbors = read_words(file, entries);
  const uint32_t *delays = read_words(file, entries);
  const uint32_t *sources = read_words(file, items);
  uint32_t *seen = calloc(nodes, sizeof *seen), sequence = 0;
  heap = malloc((entries + (size_t)1) * items * sizeof *heap);
  uint64_t events = 0, times = 0;

  const double start = now();
  for (uint32_t item = 0; item < items; item++) {
    push((Event){(uint64_t)item * interval << 32 | sequence++, sources[item], sources[item], item});
  }
  while (size > 0) {
    const Event event = pop();
    events++;
    if (seen[event.to] >> event.item & 1) continue;
    seen[event.to] |= 1u << event.item;
    const uint64_t time = event.key >> 32;
    times += time - event.item * interval;
    for (uint32_t slot = offsets[event.to]; slot < offsets[event.to + 1]; slot++) {
      if (neighbors[slot] == event.from) continue;
      push((Event){(time + delays[slot]) << 32 | sequence++, neighbors[slot], event.to, event.item});
    }
  }
  const double seconds = now() - start;
  printf("%f %llu %llu\n", seconds, (unsigned long long)events, (unsigned long long)times);
  return 0;
}
