/**
 * Recognizes the results that an earlier version of Gossip stored for a command, so that the command continues them.
 *
 * A simulation's id is a hash of its plan. After a change of a rule or a default, the same command therefore has other
 * ids. This folder rebuilds the plans that earlier versions made, and compares their ids with the stored ones.
 *
 * - plan.ts does so for one simulation, and work.ts for the items that the rows of a command share.
 * - command.ts and study.ts find the version that started a command or a study. Their callers, in apps/cli/run/resume.ts
 *   and apps/cli/study/run-study.ts, read what is stored.
 * - cut-off.ts keeps the one rule that changed without changing ids.
 *
 * Listing, verifying and repeating results need none of this, because they start from a manifest: see
 * manifests/manifest.ts for its formats, and plan/rules.ts for the revisions of the rules.
 */
export { findStartedRequests, withStartedRules } from './command.ts';
export { withStoredCutOffRule } from './cut-off.ts';
export { findEarlierPlan } from './plan.ts';
export { findEarlierStudy } from './study.ts';
