# Why do loaded servers flap, and is the WAN profile the cure?
# README.md has the method and the answer.
nodes: 32
protocol: swim
preset: [consul-lan, consul-wan]
parameters: {lifeguard: [false, true]}
latency: 1ms
faults:
  slow: {count: 3, delay: [2s, 5s, 10s, 20s, 60s]}
  crash: {count: 1, at: 60s}
duration: 5min
repetitions: 8
outcome: false_deaths
by: slowDelay
