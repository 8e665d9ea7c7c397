// Which command runs a test file. CONTRIBUTING.md describes the tiers, and test/project/tiers.test.ts checks these lists.

/** Files that `npm test` leaves to `npm run test:slow`. `.ci/run` names a quick file that takes over 3% of its tier. */
export const slow: readonly string[] = [
  'action/*.built',
  'cases/verify.built',
  'cli/{process.built,revision-signals.built,work.built}',
  'cli/commands/{accept,answer,catalogue,check,check-baseline,check-comment,check-configuration,check-evasion}',
  'cli/commands/{check-files,check-from,check-guarantee,check-modules,check-revision,check-routes,check-shared}',
  'cli/commands/{check-skipped,check-stages,cost,headline,init,init-deploys,next-step,queue-behind-sender}',
  'cli/commands/{sensitivity,settings,solve,solve-cost,store-figures,sweep}',
  'cli/help/{hostile-names,suggestions}',
  'cli/output/{broken-output.built,kept-work,overwriting,plan-outputs,save-profile,spared-inputs}',
  'cli/parsing/{letter-case,mistakes,modes,passwords,shorthands}',
  'cli/profile/{impossible-values,native-settings,short-names}',
  'ddl/{batch,choice,claims,command,guards,instructions,key-advice,mergeable,outbox,pglite,printed,replacement}',
  'ddl/{row,short}',
  'ddl/conformance/pglite',
  'ddl/health/alerts',
  'docs/{ci,library.built,pages.built}',
  'documents/design-names',
  'gate/{estimates,every-plan-opens,hostile-budget,results,saved-plan}',
  'gate/laws/{deployment,laws,registry-modules}',
  'gate/route/whole-text',
  'model/second-derivation',
  'model/agreement/{capacity,sql}',
  'model/capacity/{advice,cure,load,model-limits}',
  'model/cost/{billing,estimate,limits,prices,second-derivation}',
  'model/delivery/{oldest-messages,retries}',
  'model/designs/{claim,dedup-table,function,producer,reasons,two-effects}',
  'model/diagnosis/usable-fixes',
  'model/evaluation/{dedup-table-window,delays-of-systems,derived-inputs,evaluation}',
  'model/explore/{sample,scenario,sensitivity,sobol,solve}',
  'model/formula/dimensions',
  'model/laws/{decision,examples,extremes,preset-capacity,same-facts,stated-design,stated-tables,stated-values}',
  'model/laws/{unrelated-key,worse-values}',
  'model/mutation/*',
  'model/recommend/{deployment,every-system,flip-points,keeps-its-conditions,no-better-rejected,pipeline,review}',
  'model/recommend/steady',
  'model/rules/{figures,no-impact,rules}',
  'model/soundness/*',
  'model/stores/{dimensions,innodb-load,outbox,postgres-load,second-derivation,store-properties}',
  'model/tables/{peak-size,retention-limits,row-size,stated-retention,uncleaned}',
  'model/verdict/{operating-conditions,stated-service}',
  'page/{controls,edits,offer,profile-files,replan}',
  'profile/{any-text,effect-list,hostile-text,precedence,presets,system-names,unlisted-system}',
  'project/{build-steps,dependencies.built,engines}',
  'released/{choices,migration,promises,provider-key,stored-files}',
  'report/diagram/diagram',
  'report/explain/whiteboard',
  'report/fleet/{machine-forms,read-forms}',
  'report/note/{any-service,design-note,rival}',
  'report/plan/{answer,comparison,decide,design-review,fairness,form,money,moved-keys,names}',
  'report/plan/{partition-interval,ranges,rivals,sayable,steps}',
  'systems/{broker-behavior,defaults,horizons,product-conditions,production-advice,reach-the-plan,redelivery}',
  'systems/requirements',
  'systems/libraries/{cleanup-index,libraries}',
  'tools/measure/{errors,measure-command,row-source,tables}',
  'tools/observe/{command,counts,encoding,engines,estimate,exports,file-names,files,key-order,process.built}',
  'tools/observe/{resend-delay,row-filter,set-aside,stray-content,write}',
  'tools/settings/{choices,environments,hostile,lambda-stacks,limits,native-registry,not-read,reach-the-plan}',
  'tools/settings/{repositories,terraform-modules,terraform-values,unread-harmless,unread-settings}',
  'tools/settings/{variable-defaults,written-profile}',
  'tools/settings/absent/{defaults,limits}',
  'tools/settings/spring/{deployments,precedence}',
  'tools/settings/table/{findings,migrations,replay}',
  'units/parse-any-text',
].map((name) => `test/${name}.test.ts`);

/** Slow files that `.ci/run` leaves to `.ci/run --full`, because they cannot be sampled. Each has siblings that stay. */
export const slowest: readonly string[] = [
  'action/many-services.built',
  'cli/commands/{check-configuration,check-modules,check-skipped}',
  'model/soundness/second-half',
  'tools/observe/{files,set-aside,stray-content}',
  'tools/settings/hostile',
].map((name) => `test/${name}.test.ts`);

const toIntegration = (name: string): string => `test/${name}.integration.test.ts`;

/**
 * Integration files that use no server, or only schemas, databases, keys and topics that no other file in this list
 * uses. All others run one at a time, because they use server-wide state or need a core at short notice.
 */
export const independent: readonly string[] = [
  // Of the files that create the fixed DynamoDB tables, only this one may be listed.
  'ddl/conformance/{row,servers,spelling}',
  'ddl/{claims,exactly-once,invalid-keys,lambda,libraries,online,queries,shapes,stated-indexes,transactions,two-effects}',
  'ddl/{row-size,upgrade,upgrade-atomic,upgrade-default,upgrade-design,upgrade-in-place,upgrade-interval,upgrade-key,upgrade-window}',
  'ddl/{health,tools}/*',
  'ddl/kafka/operations',
  'ddl/stores/redis-offsets',
  'docs/adoption/*',
  'docs/runbook',
  'systems/{clickhouse,kafkajs}',
  'tools/observe/{clickhouse,postgres,recipes,spark,trino}',
  'page/*',
  'tools/settings/{real-programs/*,table/replay}',
  'project/{extending,workflows}',
].map(toIntegration);

/** Integration files that install the package. `.ci/run` gives them the oldest supported Node.js. */
export const installing: readonly string[] = [toIntegration('project/{action,install,release}')];

/** Integration files that `.ci/run` leaves to `.ci/run --full`. The code that `ddl` prints is never among them. */
export const fullRunOnly: readonly string[] = [
  'docs/{adoption/procedures,runbook}',
  'examples/{payments-ledger,spring-kafka}',
  'project/release',
  'page/{decide,diagrams,first-click,keyboard,looks,permalink,print,replan,site,state}',
  'systems/{clickhouse,kafka-streams,kafkajs}',
  'tools/connections/{replication,sql-connection}',
  'tools/drill/{claims,clients,command,isolation,lease}',
  'tools/drill/{deadlines,kafka}/*',
  'tools/measure/{accuracy,chaos,interrupt,isolation,redis-servers}',
  'tools/observe/{clickhouse,recipes,spark,trino}',
  'tools/settings/real-programs/*',
].map(toIntegration);
