// The examples in `kubectl COMMAND --help`, by command, for commands that create objects. A test runs all of them in this
// order, in a small cluster.

type Example = readonly [what: string, line: string]

/** By command: descriptions, and the words after the command's name. */
export const HELP_EXAMPLES: Readonly<Record<string, readonly Example[]>> = {
  'create deployment': [
    ['Three pods that listen on port 80', 'shop --image=nginx --replicas=3 --port=80'],
    ['Only write the manifest', 'shop --image=nginx --dry-run=client -o yaml > shop.yaml'],
  ],
  'create configmap': [['From values', 'colours --from-literal=sky=blue --from-literal=grass=green']],
  'create secret generic': [
    ['From values', 'login --from-literal=user=ann --from-literal=password=s3cret'],
    ['From a file', 'ssh --from-file=id=key.pem'],
  ],
  'create secret tls': [['From a certificate and its key', 'site --cert=cert.pem --key=key.pem']],
  'create quota': [['Limit a namespace', 'small -n team-a --hard=cpu=8,memory=8Gi,pods=50']],
  'create role': [['Read pods and their logs', 'reader --verb=get,list,watch --resource=pods,pods/log']],
  'create rolebinding': [['To a user', 'ann-reads --role=reader --user=ann']],
  'create clusterrole': [
    ['Read the nodes', 'node-reader --verb=get,list,watch --resource=nodes'],
    ['Read addresses that belong to no resource', 'log-reader --verb=get --non-resource-url=/logs/*'],
  ],
  'create clusterrolebinding': [
    ['To a user', 'ann-reads-nodes --clusterrole=node-reader --user=ann'],
    ['To a service account', 'bot-reads-nodes --clusterrole=node-reader --serviceaccount=default:bot'],
  ],
  'create ingress': [
    ['One path of a host leads to port 8080 of a service', 'simple --rule="foo.com/bar=svc1:8080"'],
    ['With a certificate', 'secure --rule="foo.com/=svc1:8080,tls=my-cert"'],
    ['All paths that begin with /shop, and a class', 'prefix --class=nginx --rule="foo.com/shop*=svc1:http"'],
    ['All hosts', 'catch-all --class=nginx --rule="/path=svc1:80"'],
    ['Several paths', 'many --rule="foo.com/=svc1:80" --rule="foo.com/admin/=admin:80"'],
    [
      'With annotations',
      'annotated --rule="foo.com/=svc1:80" --annotation nginx.ingress.kubernetes.io/rewrite-target=/',
    ],
    ['Whatever no rule matches', 'fallback --default-backend=svc2:80 --rule="foo.com/*=svc1:80"'],
  ],
  'create cronjob': [
    ['Each minute', 'tick --image=busybox --schedule="*/1 * * * *"'],
    ['With a command', 'clock --image=busybox --schedule="0 6 * * *" -- date'],
  ],
  'create job': [
    ['With a command', 'once --image=busybox -- date'],
    ['Run a cron job now', 'clock-now --from=cronjob/clock'],
  ],
  'create service clusterip': [
    ['Port 5678 leads to port 8080 of the pods', 'inside --tcp=5678:8080'],
    ['Without an address of its own', 'headless --clusterip="None"'],
  ],
  'create service nodeport': [['Choose the port of the nodes', 'outside --tcp=80:8080 --node-port=30080']],
  'create service loadbalancer': [['Port 80 leads to port 8080 of the pods', 'front --tcp=80:8080']],
  'create service externalname': [['A name for another host', 'db --external-name db.example.com']],
  'create serviceaccount': [['An account for programs', 'robot']],
  'create namespace': [['A room for a team', 'team-b']],
  'create token': [['For ten minutes', 'bot --duration=10m']],
  'create poddisruptionbudget': [
    ['At least one pod keeps running', 'one-stays --selector=app=web --min-available=1'],
    ['At least half of them', 'half-stays --selector=app=box --min-available=50%'],
  ],
  'create priorityclass': [['Before all others', 'urgent --value=1000 --description="before all others"']],
  'create secret docker-registry': [
    [
      'To pull images from a private registry',
      'registry --docker-server=registry.example.com --docker-username=ann --docker-password=s3cret',
    ],
  ],
  autoscale: [['Between 2 and 10 pods, at 80 % of the CPU', 'deployment web --min=2 --max=10 --cpu=80%']],
  scale: [['Three pods', 'deployment/web --replicas=3']],
  expose: [
    ['Port 80 leads to port 8080 of the pods', 'deployment shop --port=80 --target-port=8080'],
    ['On a port of each node', 'pod box --port=80 --type=NodePort'],
  ],
  run: [
    ['Start a pod', 'one --image=nginx --port=80 --labels=app=one,tier=web --env=MODE=test'],
    ['Only write the manifest', 'one --image=nginx --dry-run=client -o yaml > one.yaml'],
    [
      'Try something and leave nothing behind',
      'try --image=busybox --rm -i --restart=Never -- wget -qO- web',
    ],
  ],
  logs: [['The last 20 lines of the last hour', 'box --tail=20 --since=1h']],
  'set image': [['Change the image of a container', 'deployment/web nginx=nginx:1.29']],
}

/** The examples section in the help of a command; empty if there are none. */
export function examplesText(command: string): string {
  const examples = HELP_EXAMPLES[command.replace('kubectl ', '')] ?? []
  if (examples.length === 0) return ''
  return `Examples:\n${examples.map(([what, line]) => `  # ${what}\n  ${command} ${line}\n`).join('\n')}\n`
}
