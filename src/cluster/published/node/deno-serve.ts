// Released docs gave `deno serve` this path, so it has to keep working.
export { default } from '../../node-service/deno-serve.ts';
