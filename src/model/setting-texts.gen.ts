// Generated from src/model/settings.ts by `npm run generate`. Do not edit.

/** How the settings are presented: see setting-texts.ts. */
export const SETTING_TEXTS = [
  {"name":"interest","column":"interest","absentText":"interest never lost"},
  {"name":"faults","column":"faults","absentText":"no faults"},
  {"name":"nodeTable","column":"node_table","isInTitles":true},
  {"name":"latency","column":"latency_ms","topic":"network"},
  {"name":"roundTrip","column":"round_trip","topic":"network"},
  {"name":"latencyUnit","column":"latency_unit","topic":"network"},
  {"name":"latencyColumn","column":"latency_column","topic":"network"},
  {"name":"jitter","column":"jitter_ms","topic":"network","isInTitles":true},
  {"name":"upload","column":"upload_mbit","topic":"network","isInTitles":true,"absentText":"unlimited upload"},
  {"name":"uplink","column":"uplink","topic":"network","isInTitles":true},
  {"name":"mtu","column":"mtu_bytes","term":"MTU","topic":"network","isInTitles":true,"absentText":"no MTU"},
  {"name":"streams","column":"streams","topic":"network"},
  {"name":"streamTimeout","column":"stream_timeout_ms","topic":"network"},
  {"name":"items","column":"items","topic":"workload"},
  {"name":"itemSize","column":"item_bytes","topic":"workload"},
  {"name":"itemInterval","column":"item_interval_ms","topic":"workload"},
  {"name":"warmUp","column":"warm_up_ms","topic":"workload"},
  {"name":"duration","column":"max_duration_ms","topic":"workload"},
  {"name":"deadline","column":"deadline_ms","topic":"workload","isInTitles":true},
  {"name":"readInterval","column":"read_interval_ms","topic":"workload"},
  {"name":"live","column":"live","isInTitles":true,"absentText":"simulated"},
] as const;
