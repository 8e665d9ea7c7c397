// Which command runs a test file. CONTRIBUTING.md describes the tiers, and test/project/tiers.test.ts checks these lists.

/** Files that `npm test` leaves to `npm run test:slow`. `.ci/run` names a quick file that takes over 3% of its tier. */
export const slow: readonly string[] = [
  'action/*.built',
  'cases/verify.built',
  'cli/{process,revision-signals}.built',
  'cli/commands/{accept,answer,catalogue,cost,headline,init,init-deploys,next-step}',
  'cli/commands/{check,check-baseline,check-comment,check-evasion,check-files,check-from,check-guarantee,check-shared}',
  'cli/commands/{check-configuration,check-modules,check-revision,check-routes,check-skipped,check-stages,queue-behind-sender,sensitivity,settings,solve,solve-cost,store-figures,sweep}',
  'cli/help/{hostile-names,suggestions}',
  'cli/output/{broken-output.built,overwriting,save-profile,spared-inputs}',
  'cli/parsing/passwords',
  'cli/profile/{impossible-values,native-settings,short-names}',
  'ddl/{claims,command,instructions,key-advice,mergeable,outbox,pglite,printed,replacement,row,short}',
  'ddl/conformance/pglite',
  'ddl/health/alerts',
  'docs/{ci,library.built,pages.built}',
  'documents/design-names',
  'gate/{estimates,every-plan-opens,hostile-budget,results,saved-plan}',
  'gate/laws/{laws,registry-modules}',
  'model/second-derivation',
  'model/agreement/{capacity,sql}',
  'model/capacity/{advice,cure,load,model-limits}',
  'model/cost/{billing,estimate,limits,prices,second-derivation}',
  'model/delivery/retries',
  'model/designs/{claim,dedup-table,function,producer,reasons,two-effects}',
  'model/diagnosis/usable-fixes',
  'model/evaluation/{dedup-table-window,delays-of-systems,derived-inputs,evaluation}',
  'model/explore/{sample,scenario,sensitivity,sobol,solve}',
  'model/formula/dimensions',
  'model/laws/{decision,extremes,preset-capacity,same-facts,stated-design,stated-tables,stated-values,unrelated-key,worse-values}',
  'model/mutation/*',
  'model/recommend/{deployment,every-system,flip-points,keeps-its-conditions,no-better-rejected,pipeline,review,steady}',
  'model/rules/{figures,rules}',
  'model/soundness/*',
  'model/stores/{dimensions,innodb-load,outbox,postgres-load,second-derivation,store-properties}',
  'model/tables/{peak-size,retention-limits,row-size,stated-retention,uncleaned}',
  'model/verdict/{operating-conditions,stated-service}',
  'page/{controls,offer,profile-files}',
  'profile/{any-text,hostile-text,precedence,presets,system-names}',
  'project/{build-steps,dependencies.built,engines}',
  'released/{choices,migration,promises,provider-key,stored-files}',
  'report/diagram/diagram',
  'report/explain/whiteboard',
  'report/fleet/{machine-forms,read-forms}',
  'report/note/any-service',
  'report/plan/{answer,comparison,decide,design-review,fairness,form,length,moved-keys,names,partition-interval,ranges}',
  'report/plan/{rivals,sayable}',
  'systems/libraries/libraries',
  'systems/{defaults,product-conditions,reach-the-plan,redelivery,requirements}',
  'tools/measure/{errors,measure-command,row-source,tables}',
  'tools/observe/{command,counts,engines,estimate,exports,files,key-order,process.built,row-filter}',
  'tools/observe/{file-names,set-aside,stray-content,write}',
  'tools/settings/{hostile,lambda-stacks,limits,native-registry,reach-the-plan,unread-settings,variable-defaults,written-profile}',
  'tools/settings/{terraform-modules,absent/defaults}',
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
  'project/{extending,release}',
  'page/{decide,diagrams,first-click,keyboard,looks,permalink,print,replan,site}',
  'systems/{clickhouse,kafka-streams,kafkajs}',
  'tools/connections/{replication,sql-connection}',
  'tools/drill/{claims,clients,command,isolation,lease}',
  'tools/drill/{deadlines,kafka}/*',
  'tools/measure/{accuracy,chaos,interrupt,isolation,redis-servers}',
  'tools/observe/{clickhouse,recipes,spark,trino}',
  'tools/settings/real-programs/*',
].map(toIntegration);
