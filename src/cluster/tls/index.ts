export {
  type Certificates,
  type Credentials,
  ROLE_NAMES,
  type Role,
  showedRole,
} from './credentials.ts';
export { createHandshakes } from './handshakes.ts';
