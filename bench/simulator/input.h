/* What the loops in C share: their input and their clock. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

static uint32_t *read_words(FILE *file, size_t count) {
  uint32_t *words = malloc(count * sizeof *words);
  if (words == NULL || fread(words, sizeof *words, count, file) != count) {
    fprintf(stderr, "the graph's file is too short, or there is no memory for it\n");
    exit(1);
  }
  return words;
}

/* Processor time in seconds, which other load on the machine does not change. */
static double now(void) {
  return (double)clock() / CLOCKS_PER_SEC;
}
