nodes:
  relay-0:
    stake: 100
    location: [100, 0]
    producers:
      relay-1: {latency-ms: 11}
  relay-1:
    location: [109, 0]
    producers:
      relay-0: {latency-ms: 11}
      relay-2: {latency-ms: 20}
  relay-2:
    location: [118, 0]
    producers: {}
