/*
 * The plain loops that rounds are measured against. Without switches: push-pull for the minimum in ascending order, from
 * one source. Each row of the benchmark compiles it with its own switches, so it has only the work of that row:
 *
 *   SHUFFLED, CLOCKS                 the schedule
 *   PUSH, PUSH_SUM, TWICE, MEAN      the protocol; TWICE is examples/protocols/hear-twice.ts, MEAN is push-pull
 *   FAN_OUT=k                        partners of a turn, fewer than any degree
 *   INTEREST=k                       with PUSH: feedback and a counter
 *   LOSS=p, CRASH=share, AT=round    faults of push-pull
 *
 * It makes the draws of src/base/random/random.ts. It records no curve and, with clocks, no times.
 *
 * The file, all uint32 in this machine's byte order: nodes n, entries m, words w; w words that enter every key (the
 * seed's and the graph's); n + 1 offsets; m neighbors. Printed: the seconds of the repetitions 1 to RUNS, then for each
 * its rounds, exchanges, useful exchanges, lost messages and the participations of its busiest node.
 */
#include <math.h>
#include <string.h>

#include "input.h"

#ifndef FAN_OUT
#define FAN_OUT 1
#endif
#define MAX_ROUNDS 10000
#define TOLERANCE 0.001

enum { CHOICE = 1, ORDER = 3, INITIATOR = 4, SOURCE = 5, TICK = 11, LOST = 13, OUTAGE = 14 };

typedef struct {
  uint32_t k0, k1;
} Key;

typedef struct {
  double value;
#if PUSH_SUM
  double sum, weight;
#elif TWICE
  double heard;
#endif
  uint32_t participations;
#if INTEREST
  uint32_t patience; /* exchanges without news that it will still make; 0: it does not spread the rumor */
#elif defined CRASH
  uint32_t is_down;
#endif
} Node;

typedef struct {
  uint64_t rounds, exchanges, useful, lost, busiest;
} Run;

static uint32_t node_count, word_count;
static const uint32_t *words, *offsets, *neighbors;

static inline uint32_t mix(uint32_t x) {
  x = (x ^ x >> 16) * 0x21f0aaad;
  x = (x ^ x >> 15) * 0xd35a2d97;
  return x ^ x >> 15;
}

static inline Key derive(Key key, uint32_t word) {
  const uint32_t k0 = mix(key.k0 ^ word), k1 = mix((key.k1 + word + 0x9e3779b9) ^ k0);
  return (Key){k0 + k1, k1};
}

static Key key_of(uint32_t purpose) {
  Key key = derive((Key){0x6a09e667, 0x3c6ef372}, purpose);
  for (uint32_t at = 0; at < word_count; at++) key = derive(key, words[at]);
  return key;
}

static inline uint32_t word(Key key, uint32_t counter, uint32_t attempt) {
  const uint32_t first = mix(counter ^ key.k0);
  return mix(first + key.k1 + attempt * 0x9e3779b9) + first;
}

static inline uint32_t integer(Key key, uint32_t counter, uint32_t range) {
  return (uint64_t)word(key, counter, 0) * range >> 32;
}

static inline double unit(Key key, uint32_t counter, uint32_t attempt) {
  return ((int64_t)word(key, counter, 2 * attempt) << 21 | word(key, counter, 2 * attempt + 1) >> 11) * 0x1p-53;
}

static inline void swap(uint32_t *list, uint32_t one, uint32_t other) {
  const uint32_t held = list[one];
  list[one] = list[other];
  list[other] = held;
}

#if CLOCKS
/* Returns the sum of the Poisson numbers of this mean that the counters from `first` to before `end` draw. */
static uint32_t poisson(Key key, double mean, uint32_t first, uint32_t end) {
  double sums[80], term = exp(-mean);
  sums[0] = term;
  for (int events = 1; events < 79; events++) sums[events] = sums[events - 1] + (term *= mean / events);
  sums[79] = 1;
  uint32_t total = 0;
  for (uint32_t counter = first; counter < end; counter++) {
    const double draw = unit(key, counter, 0);
    uint32_t events = 0;
    while (sums[events] <= draw) events++;
    total += events;
  }
  return total;
}
#endif

/* Writes the places of a turn's partners among the neighbors. */
static inline void choose(Key key, uint32_t counter, uint32_t degree, uint32_t *places) {
#if FAN_OUT == 1
  places[0] = integer(key, counter, degree);
#else
  uint32_t taken[FAN_OUT]; /* ascending */
  for (int count = 0; count < FAN_OUT; count++) {
    uint32_t place = unit(key, counter, count) * (degree - count);
    for (int at = 0; at < count; at++) place += taken[at] <= place;
    places[count] = place;
    for (int at = 0; at < count; at++) {
      const uint32_t held = taken[at];
      taken[at] = held < place ? held : place;
      place = held < place ? place : held;
    }
    taken[count] = place;
  }
#endif
}

/* Plays an exchange whose request arrives, and returns whether it was useful. */
static inline int exchange(Node *node, Node *partner, int is_heard) {
  const double own = node->value, other = partner->value;
#if PUSH_SUM
  const double sum = node->sum /= 2, weight = node->weight /= 2;
  partner->sum += sum;
  partner->weight += weight;
  if (partner->weight > 0) partner->value = partner->sum / partner->weight;
  return sum != other * weight;
#elif MEAN
  node->value = own + (other - own) / 2;
  partner->value = own + other - node->value;
  return own != other;
#elif TWICE
  if (own == other) return 0;
  Node *worse = own < other ? partner : node;
  const double least = own < other ? own : other;
  const int is_second = worse->heard == least;
  if (is_second) worse->value = least;
  worse->heard = least;
  return is_second;
#elif PUSH
  partner->value = own < other ? own : other;
#if INTEREST
  if (own < other) node->patience = partner->patience = INTEREST;
  else node->patience--;
#endif
  return own < other;
#else
  const double least = own < other ? own : other;
  partner->value = least;
  if (!is_heard) return own < other;
  node->value = least;
  return own != other;
#endif
}

/* Checks the end of a run. It stops at the first node that shows that the run goes on. */
static int is_over(const Node *nodes) {
  double low = INFINITY, high = -INFINITY;
  for (const Node *node = nodes; node < nodes + node_count; node++) {
#if INTEREST
    if (node->patience > 0) return 0;
    continue;
#elif defined CRASH
    if (node->is_down) continue;
#endif
    if (node->value < low) low = node->value;
    if (node->value > high) high = node->value;
    if (high - low > TOLERANCE) return 0;
  }
  return 1;
}

static void begin(Node *nodes) {
  const uint32_t source = integer(key_of(SOURCE), 0, node_count);
  for (uint32_t node = 0; node < node_count; node++) {
#if PUSH_SUM
    nodes[node] = (Node){.value = node == source, .sum = node == source, .weight = 1};
#elif MEAN
    nodes[node] = (Node){.value = node == source};
#elif TWICE
    nodes[node] = (Node){.value = node != source, .heard = node != source};
#else
    nodes[node] = (Node){.value = node != source};
#endif
  }
#if INTEREST
  nodes[source].patience = INTEREST;
#endif
}

static Run play(uint32_t repetition, Node *restrict nodes, uint32_t *restrict order) {
  const uint32_t count = node_count;
  uint64_t exchanges = 0, useful = 0, lost = 0;
  uint32_t round = 0;
#define KEY(purpose) derive(derive(key_of(purpose), repetition), round)
  begin(nodes);
  do {
    round++;
    const Key choice = KEY(CHOICE);
    uint32_t turns = count;
#if SHUFFLED
    const Key shuffle = KEY(ORDER);
    for (uint32_t node = 0; node < count; node++) order[node] = node;
    for (uint32_t last = count - 1; last > 0; last--) swap(order, last, integer(shuffle, last, last + 1));
#elif CLOCKS
    const Key initiator = KEY(INITIATOR);
    turns = poisson(KEY(TICK), 16, 0, count / 16) + poisson(KEY(TICK), count % 16, count / 16, count / 16 + 1);
#endif
#ifdef LOSS
    const Key loss = KEY(LOST);
    const uint32_t limit = ceil(LOSS * 0x1p32);
#elif defined CRASH
    if (round == AT) {
      const Key key = derive(derive(derive(key_of(OUTAGE), repetition), 0), 1);
      for (uint32_t node = 0; node < count; node++) order[node] = node;
      for (uint32_t place = 0; place < (uint32_t)(CRASH * count + 0.5); place++) {
        swap(order, place, place + integer(key, place, count - place));
        nodes[order[place]].is_down = 1;
      }
    }
#endif
    for (uint32_t turn = 0; turn < turns; turn++) {
#if SHUFFLED
      const uint32_t id = order[turn], counter = id;
#elif CLOCKS
      const uint32_t id = integer(initiator, turn, count), counter = turn;
#else
      const uint32_t id = turn, counter = turn;
#endif
      Node *node = nodes + id;
#if INTEREST
      if (node->patience == 0) continue;
#elif defined CRASH
      if (node->is_down) continue;
#endif
      const uint32_t first = offsets[id];
      uint32_t places[FAN_OUT];
      choose(choice, counter, offsets[id + 1] - first, places);
      exchanges += FAN_OUT;
      node->participations += FAN_OUT;
      for (int index = 0; index < FAN_OUT; index++) {
        Node *partner = nodes + neighbors[first + places[index]];
#ifdef LOSS
        const int arrives = word(loss, turn, 0) >= limit, is_heard = arrives && word(loss, turn, 1) >= limit;
#elif defined CRASH
        const int arrives = !partner->is_down, is_heard = arrives;
#else
        const int arrives = 1, is_heard = 1;
#endif
        lost += !is_heard;
        if (!arrives) continue;
        partner->participations++;
        useful += exchange(node, partner, is_heard);
      }
    }
  } while (!is_over(nodes) && round < MAX_ROUNDS);
  uint32_t busiest = 0;
  for (uint32_t node = 0; node < count; node++) {
    if (nodes[node].participations > busiest) busiest = nodes[node].participations;
  }
  return (Run){round, exchanges, useful, lost, busiest};
}

int main(int argc, char **argv) {
  FILE *file = argc == 3 ? fopen(argv[1], "rb") : NULL;
  if (file == NULL) {
    fprintf(stderr, "usage: rounds FILE RUNS\n");
    return 1;
  }
  const uint32_t *counts = read_words(file, 3), run_count = atoi(argv[2]);
  node_count = counts[0];
  word_count = counts[2];
  words = read_words(file, word_count);
  offsets = read_words(file, (size_t)node_count + 1);
  neighbors = read_words(file, counts[1]);
  Node *nodes = malloc(node_count * sizeof *nodes);
  uint32_t *order = malloc(node_count * sizeof *order);
  Run *runs = malloc(run_count * sizeof *runs);
  if (nodes == NULL || order == NULL || runs == NULL) return 1;
  /* The first use of memory is slow, and ours is warmed up too. */
  memset(nodes, 1, node_count * sizeof *nodes);
  memset(order, 1, node_count * sizeof *order);

  const double start = now();
  for (uint32_t run = 0; run < run_count; run++) runs[run] = play(run + 1, nodes, order);
  printf("%f", now() - start);
  for (const Run *run = runs; run < runs + run_count; run++) {
    printf(" %" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64, run->rounds, run->exchanges, run->useful, run->lost,
           run->busiest);
  }
  printf("\n");
  return 0;
}
