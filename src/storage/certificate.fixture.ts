/** For tests: a self-signed certificate for 127.0.0.1 and its key, which protects nothing. */
export const CERTIFICATE = pem(
  'CERTIFICATE',
  'MIIBkTCCATegAwIBAgIUMzkaJVLwHTqkEp9be4cNA8cT2McwCgYIKoZIzj0EAwIwDzENMAsGA1UEAwwEdGVzdDAgFw0yNjEyMTcxODQyMTlaGA8yMTI2MTEyMzE4NDIxOVowDzENMAsGA1UEAwwEdGVzdDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABDBhjaMdqTmxKjDO6yR++j/3vQR8x+PQ9a3DtuGWT510Fvhd1GPzVZgCWlYxeu4vSpI5JGJAk6hXsmOlUJ1VJj+jbzBtMB0GA1UdDgQWBBTv84JCoQLgGH+o8fF4egjWVFq/6TAfBgNVHSMEGDAWgBTv84JCoQLgGH+o8fF4egjWVFq/6TAPBgNVHRMBAf8EBTADAQH/MBoGA1UdEQQTMBGHBH8AAAGCCWxvY2FsaG9zdDAKBggqhkjOPQQDAgNIADBFAiAETb7xKLiYDM2XxuKInYRsld5Z5/7YSuMSpsUztjQqgQIhALWpS5VfCWLn6Tx4ShwijjFDUGGL6eWh1iiJG1ku2IJD',
);
export const KEY = pem(
  'PRIVATE KEY',
  'MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgPsn5SxtjpCzhX5cRHc5+KwaFNuFShBsMkpf2+kIP3QahRANCAAQwYY2jHak5sSowzuskfvo/970EfMfj0PWtw7bhlk+ddBb4XdRj81WYAlpWMXruL0qSOSRiQJOoV7JjpVCdVSY/',
);

function pem(what: string, base64: string): string {
  return `-----BEGIN ${what}-----\n${base64.replace(/.{64}/g, '$&\n')}\n-----END ${what}-----\n`;
}
