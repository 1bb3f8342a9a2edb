// Runs each incorrect command in a cluster. Its hint must explain the error in both languages, and the
// suggested command must work. Every hint needs an entry in `CASES_BY_HINT`.
import { expect, test } from 'vitest'
import { seek } from '../../../../session/playback/seek.ts'
import type { LineHint } from '../../../../session/protocol/hint-view.ts'
import { Lab } from '../../../../session/testing/lab.ts'
import { sampleRows } from '../../../../simulator/testing/sample.ts'
import { HELP_EXAMPLES } from '../../../../tools/kubectl/help-examples.ts'
import { HINTS } from './index.ts'
import { findLatestLineHint } from './line-hint.ts'

const podManifest = (spec: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: file}\nspec: {${spec}}\n`
const FILES = {
  'pod.yaml': podManifest('containers: [{name: a, image: nginx}]'),
  'version.yaml': 'apiVersion: v1\nkind: Deployment\nmetadata: {name: a}\n',
}

const lab = new Lab(1, true)
lab.do('create namespace shop')
lab.do('create deployment cart --image=nginx:1.29 -n shop')
lab.do('create cronjob nightly --image=busybox --schedule="0 0 * * *" -n shop')
lab.do('create namespace team-a')
lab.do('create deployment stuck --image=registry.invalid/stuck:1')
lab.do('create deployment idle --image=nginx:1.29 --replicas=0')
// One of the help examples reads this Pod's logs. It is pinned to node-3 so that it does not block draining
// node-1.
lab.do(`run box --image=nginx:1.29 --overrides='{"spec":{"nodeName":"node-3"}}'`)
lab.do(
  `run duo -n shop --image=nginx:1.29 --overrides='{"spec":{"nodeName":"node-3","containers":[{"name":"main","image":"nginx:1.29"},{"name":"writer","image":"busybox","command":["sleep","3600"]}]}}'`,
)
lab.do('create namespace staging')
for (const namespace of ['shop', 'staging'])
  lab.do(`create deployment preview --image=nginx:1.29 -n ${namespace}`)
lab.do('run nginx --image=nginx:1.29')
lab.do('delete pod nginx --now')
lab.wait(10)
const { session } = lab
const startTime = session.cursor
const { name: firstPodName } = lab.pod()

/**
 * Returns the exit code, or null if the command, such as an interactive shell, is still running after 12
 * seconds.
 */
function run(line: string, files: Readonly<Record<string, string>>, isTyped: boolean): number | null {
  session.kubectl(line, files, isTyped)
  for (let seconds = 0; seconds < 12; seconds++) {
    lab.wait(1)
    const { recording } = session.branch
    for (let index = recording.length - 1; index > 0; index--) {
      const event = recording.event(index)
      if (event?.type === 'command') break
      if (event?.type === 'output' && 'exitCode' in event && event.exitCode !== undefined)
        return event.exitCode
    }
  }
  return null
}

function runAndGetHint(line: string): LineHint | null {
  seek(session, { at: startTime })
  run(line, FILES, true)
  return findLatestLineHint(session, null)
}

/**
 * The incorrect command and the expected suggestions. `POD` is a placeholder for a Pod of the `web`
 * Deployment.
 */
type HintCase = readonly [typed: string, suggested: string, alternative?: string]

const CASES_BY_HINT: Readonly<Record<string, readonly HintCase[]>> = {
  'copied-prompt': [
    ['$ kubectl get pods', 'kubectl get pods'],
    ['# kubectl get pods', 'kubectl get pods'],
    ['[root@master ~]# kubectl get nodes', 'kubectl get nodes'],
  ],
  'wrong-signs': [
    ['kubectl get pods，svc', 'kubectl get pods,svc'],
    ['kubectl get pods —all-namespaces', 'kubectl get pods --all-namespaces'],
    ['kubectl get pods －n “kube-system”', 'kubectl get pods -n kube-system'],
    ['kubectl　get　pods', 'kubectl get pods'],
    ['kubectl scale deployment web －－replicas＝4', 'kubectl scale deployment web --replicas=4'],
    ['kubectl get pods；', 'kubectl get pods'],
    ['kubectl get pods -n kube–system', 'kubectl get pods -n kube-system'],
  ],
  // These hints need a chart, so the tests of the Helm lesson's feedback cover them.
  'helm-subcommand': [],
  'helm-4-flag': [],
  'helm-values-key': [],
  'loose-spaces': [
    ['kubectl get pods - n kube-system', 'kubectl get pods -n kube-system'],
    ['kubectl scale deployment web --replicas = 5', 'kubectl scale deployment web --replicas=5'],
  ],
  capitals: [
    ['KUBECTL GET PODS', 'kubectl get pods'],
    ['kubectl Get pods', 'kubectl get pods'],
  ],
  'misspelt-kubectl': [
    ['kubctl get pods', 'kubectl get pods'],
    ['kubclt get pods', 'kubectl get pods'],
    ['sudo kubeclt get podes | grep web', 'sudo kubectl get pods | grep web'],
    ['kubectl.exe get pods', 'kubectl get pods'],
  ],
  // This hint needs a container, so it has its own test.
  'docker-by-image': [],
  'other-docker': [
    ['docker ps', 'kubectl get pods'],
    ['docker exec web ls /', 'kubectl exec POD -- ls /'],
    ['docker service scale web=5', 'kubectl scale deployment web --replicas=5'],
    ['docker stop nginx', 'kubectl scale deployment web --replicas=0'],
    ['docker stop POD', 'kubectl delete pod POD', 'kubectl scale deployment web --replicas=2'],
    ['docker rm web', 'kubectl delete deployment web', 'kubectl delete service web'],
  ],
  'other-tool': [
    ['podman ps', 'kubectl get pods'],
    [
      'podman run -d --name front -p 8080:80 nginx',
      'kubectl create deployment front --image=nginx --port=80',
    ],
    ['systemctl status kubelet', 'ssh node-1 systemctl status kubelet'],
    ['systemctl restart web', 'kubectl rollout restart deployment web'],
    ['etcdctl member list', 'ssh etcd-1 etcdctl member list'],
    ['crictl ps', 'ssh node-1 crictl ps'],
    ['kubens shop', 'kubectl config set-context --current --namespace=shop'],
    ['kubeadm init', 'kubectl get nodes'],
  ],
  compose: [
    ['docker-compose up', 'kubectl apply -f pod.yaml'],
    ['docker compose -f docker-compose.yml up -d', 'kubectl apply -f pod.yaml'],
    ['docker compose ps', 'kubectl get pods'],
  ],
  'beside-cluster': [['docker run -d --name own nginx', 'kubectl create deployment own --image=nginx']],
  'local-cluster': [['minikube dashboard', 'kubectl get all']],
  'asks-for-help': ['帮助', 'help', '？'].map((word) => [word, 'kubectl get all', 'kubectl help']),
  'missing-kubectl': [
    ['pods', 'kubectl get pods'],
    ['restart web', 'kubectl rollout restart deployment web'],
  ],
  'missing-parent': [
    ['kubectl get-contexts', 'kubectl config get-contexts'],
    [
      'kubectl set-context --current --namespace=shop',
      'kubectl config set-context --current --namespace=shop',
    ],
    ['kubectl can-i get pods', 'kubectl auth can-i get pods'],
    ['kubectl pause deployment web', 'kubectl rollout pause deployment web'],
    ['kubectl image deployment/web nginx=nginx:1.28', 'kubectl set image deployment/web nginx=nginx:1.28'],
  ],
  // This cluster has no second context, so a separate test checks the suggested command without running it.
  'switch-context': [],
  'empty-context': [['kubectl config set-context staging', 'kubectl config get-contexts']],
  'node-scheduling': [
    ['kubectl enable node-1', 'kubectl uncordon node-1'],
    ['kubectl undrain node-1', 'kubectl uncordon node-1'],
    ['kubectl disable node node-1', 'kubectl cordon node-1'],
  ],
  'flag-after-dashes': [
    [
      'kubectl exec duo -n shop -- wget -qO- localhost -c writer',
      'kubectl exec duo -n shop -c writer -- wget -qO- localhost',
    ],
    ['kubectl exec deploy/cart -- ls -n shop', 'kubectl exec deploy/cart -n shop -- ls'],
    ['kubectl exec box -- sh -it', 'kubectl exec box -it -- sh'],
    ['kubectl run nap -- sleep 5 --image=busybox', 'kubectl run nap --image=busybox -- sleep 5'],
  ],
  'incomplete-field-path': [
    ['kubectl explain replicas', 'kubectl explain deployment.spec.replicas'],
    ['kubectl explain deploy.replicas', 'kubectl explain deploy.spec.replicas'],
    ['kubectl explain image', 'kubectl explain pod.spec.containers.image'],
  ],
  'ports-first': [['kubectl port-forward 8888:80 box', 'kubectl port-forward box 8888:80']],
  'file-only': [['kubectl pod.yaml', 'kubectl apply -f pod.yaml']],
  'two-verbs': [['kubectl create expose stuck --port=80', 'kubectl expose deployment stuck --port=80']],
  'noun-first': [
    ['kubectl pods', 'kubectl get pods'],
    ['kubectl pod delete POD', 'kubectl delete pod POD'],
  ],
  'space-in-verb': [
    ['kubectl getpods', 'kubectl get pods'],
    ['kubectl cluster info', 'kubectl cluster-info'],
  ],
  'foreign-verb': [
    ['kubectl restrat web', 'kubectl rollout restart deployment web'],
    ['kubectl start node-1', 'kubectl get nodes'],
    ['kubectl stop etcd-1', 'kubectl get nodes'],
    ['kubectl stop web', 'kubectl scale deployment web --replicas=0'],
    ['kubectl restart web', 'kubectl rollout restart deployment web'],
    ['kubectl rm POD', 'kubectl delete pod POD', 'kubectl delete deployment web'],
    ['kubectl start web', 'kubectl get deployment web'],
    ['kubectl ps', 'kubectl get pods'],
    ['kubectl ssh POD', 'kubectl exec -it POD -- sh'],
    ['kubectl ssh node-1', 'ssh node-1'],
    ['kubectl update web nginx:1.28', "kubectl set image deployment web '*=nginx:1.28'"],
    ['kubectl deploy nginx', 'kubectl create deployment nginx --image=nginx'],
    ['kubectl ns shop', 'kubectl config set-context --current --namespace=shop'],
    ['kubectl see log POD', 'kubectl logs POD'],
    ['kubectl check status web', 'kubectl get deployment web'],
    ['kubectl list all services -o wide', 'kubectl get services -o wide'],
    ['kubectl watch pods', 'kubectl get pods -w'],
    ['kubectl open shell POD', 'kubectl exec -it POD -- sh'],
    ['kubectl export deployment web', 'kubectl get deployment web -o yaml'],
    ['kubectl put pod.yaml', 'kubectl apply -f pod.yaml'],
    ['kubectl copy pod.yaml POD', 'kubectl cp pod.yaml POD:/tmp/'],
    ['kubectl move POD node-2', 'kubectl delete pod POD'],
  ],
  'misspelt-verb': [
    ['kubectl gte pods', 'kubectl get pods'],
    ['kubectl execute POD -- ls', 'kubectl exec POD -- ls'],
  ],
  'name-only': [['kubectl web', 'kubectl describe deployment web']],
  'create-what': [
    [
      'kubectl create pod front',
      'kubectl run front --image=nginx:1.29',
      'kubectl create deployment front --image=nginx:1.29',
    ],
    ['kubectl create namespaces blog', 'kubectl create namespace blog'],
    ['kubectl create nginx', 'kubectl create deployment nginx --image=nginx'],
    ['kubectl create node node-4', 'kubectl get nodes'],
  ],
  'run-kind': [
    ['kubectl run deployment front --image=nginx', 'kubectl create deployment front --image=nginx'],
  ],
  'no-image': [
    ['kubectl run front', 'kubectl run front --image=nginx:1.29'],
    ['kubectl create deployment front redis', 'kubectl create deployment front --image=redis'],
    [
      'kubectl run nginx --image=nginx --replicas=3',
      'kubectl create deployment nginx --image=nginx --replicas=3',
    ],
  ],
  'which-sort': [
    ['kubectl create secret db --from-literal=a=b', 'kubectl create secret generic db --from-literal=a=b'],
    ['kubectl create service stuck', 'kubectl expose deployment stuck --port=80'],
  ],
  'no-name': [['kubectl create namespace', 'kubectl create namespace my-namespace']],
  'invalid-name': [['kubectl run My_Web --image=nginx', 'kubectl run my-web --image=nginx']],
  'one-hyphen': [['kubectl get pods -namespace kube-system', 'kubectl get pods --namespace kube-system']],
  'lines-not-namespace': [['kubectl logs POD -n 20', 'kubectl logs POD --tail=20']],
  'missing-value': [
    ['kubectl get pods web-1 -n', 'kubectl get pods POD -n default'],
    ['kubectl apply -f', 'kubectl apply -f pod.yaml'],
    ['kubectl get pods -o', 'kubectl get pods -o wide'],
  ],
  'unknown-flag': [
    ['kubectl get pods --all-namespace', 'kubectl get pods --all-namespaces'],
    ['kubectl describe pod POD -o yaml', 'kubectl get pod POD -o yaml'],
    ['kubectl exec POD --curl -s localhost', 'kubectl exec POD -- curl -s localhost'],
    ['kubectl exec POD --hostname', 'kubectl exec POD -- hostname'],
    ['kubectl run nap --image=busybox --sleep 60', 'kubectl run nap --image=busybox -- sleep 60'],
    ['kubectl get pods -1 app=web', 'kubectl get pods -l app=web'],
    ['kubectl get pods -I app=web', 'kubectl get pods -l app=web'],
    ['kubectl get pods -0 wide', 'kubectl get pods -o wide'],
    ['kubectl get pods --o=wide', 'kubectl get pods -o=wide'],
    ['kubectl get pods --pretty', 'kubectl get pods'],
    [
      'kubectl run front --image=nginx --dry-client=client',
      'kubectl run front --image=nginx --dry-run=client',
    ],
    ['kubectl get nodes --show labels', 'kubectl get nodes --show-labels'],
    ['kubectl get pods --node node-2', 'kubectl get pods --field-selector spec.nodeName=node-2'],
    ['kubectl get pods --status=running', 'kubectl get pods --field-selector status.phase=Running'],
    ['kubectl get pods --name web', 'kubectl get pods POD'],
    ['kubectl get pods --service=web', 'kubectl get pods -l app=web'],
    ['kubectl get pods --limit 2', 'kubectl get pods | head -n 3'],
    ['kubectl get pods --sort age', 'kubectl get pods --sort-by=.metadata.creationTimestamp'],
    ['kubectl get deployments --image nginx', 'kubectl get deployments -o wide'],
    ['kubectl get pods --colour blue', 'kubectl get pods'],
    ['kubectl expose deployment stuck -p 80:80', 'kubectl expose deployment stuck --port=80'],
    ['kubectl delete pods --node node-2', 'kubectl delete pods --field-selector spec.nodeName=node-2'],
    ['kubectl run front --image=nginx --tier=db', 'kubectl run front --image=nginx --labels=tier=db'],
  ],
  'output-format': [['kubectl get pods -o wid', 'kubectl get pods -o wide']],
  'sort-path': [['kubectl get pods --sort-by=name', 'kubectl get pods --sort-by=.metadata.name']],
  'name-as-label': [['kubectl get pods -l web', 'kubectl get pods -l app=web']],
  selector: [
    ['kubectl get pods -l app:web', 'kubectl get pods -l app=web'],
    ['kubectl get pods app=web', 'kubectl get pods -l app=web'],
  ],
  'file-without-f': [['kubectl apply pod.yaml', 'kubectl apply -f pod.yaml']],
  'not-a-kind': [
    ['kubectl get logs POD', 'kubectl logs POD'],
    ['kubectl get containers', 'kubectl get pods'],
  ],
  'missing-kind': [
    ['kubectl delete node-1', 'kubectl delete node node-1'],
    ['kubectl describe web', 'kubectl describe deployment web', 'kubectl describe service web'],
    ['kubectl scale web --replicas=4', 'kubectl scale deployment web --replicas=4'],
    ['kubectl expose stuck 80', 'kubectl expose deployment stuck --port=80'],
    ['kubectl set image web nginx:1.28', 'kubectl set image deployment web nginx=nginx:1.28'],
  ],
  'misspelt-kind': [['kubectl get deploymnet', 'kubectl get deployment']],
  'unknown-kind': [['kubectl get elephants', 'kubectl api-resources']],
  'kind-apart': [
    ['kubectl logs deployment web', 'kubectl logs deployment/web'],
    ['kubectl exec pod POD -- ls', 'kubectl exec POD -- ls'],
    ['kubectl cordon node node-1', 'kubectl cordon node-1'],
  ],
  'no-such-pod': [
    ['kubectl logs web', 'kubectl logs deployment/web'],
    ['kubectl logs elephant', 'kubectl get pods'],
    ['kubectl logs idle', 'kubectl describe deployment idle'],
    ['kubectl exec cart -- ls', 'kubectl exec deployment/cart -n shop -- ls'],
  ],
  'wrong-container': [['kubectl logs POD web', 'kubectl logs POD -c nginx']],
  'exec-dashes': [
    ['kubectl exec POD ls -l', 'kubectl exec POD -- ls -l'],
    ['kubectl exec POD sh -c date', 'kubectl exec POD -- sh -c date'],
    ['kubectl exec POD grep -i local /etc/hosts', 'kubectl exec POD -- grep -i local /etc/hosts'],
    ['kubectl exec POD ls', 'kubectl exec POD -- ls'],
    ['kubectl exec POD -it bash', 'kubectl exec -it POD -- bash'],
    ['kubectl exec POD', 'kubectl exec -it POD -- sh'],
  ],
  'no-ports': [['kubectl port-forward POD', 'kubectl port-forward POD 8080:80']],
  'not-started': [['kubectl logs deployment/stuck', 'kubectl describe deployment stuck']],
  'no-such-program': [['kubectl exec POD -- bassh', 'kubectl exec POD -- sh']],
  star: [['kubectl delete pod web-*', 'kubectl delete pod -l app=web']],
  'all-namespaces': [['kubectl get pods --namespace all', 'kubectl get pods -A']],
  'from-outside': [
    ['curl http://stuck', 'kubectl expose deployment stuck --port=80'],
    [
      'curl http://web',
      'kubectl run ask --rm -i --restart=Never --image=busybox -- wget -qO- http://web.default',
    ],
  ],
  'node-as-pod': [
    ['kubectl exec -it node-2 -- bash', 'ssh node-2', 'kubectl debug node/node-2 -it --image=busybox'],
    ['kubectl logs node-2', 'ssh node-2 journalctl -u kubelet', 'kubectl describe node node-2'],
  ],
  'pods-of-node': [['kubectl get pods node-2', 'kubectl get pods --field-selector spec.nodeName=node-2']],
  'debug-with': [['kubectl debug node-2', 'kubectl debug node/node-2 -it --image=busybox']],
  'in-a-place': [['kubectl get pods in shop', 'kubectl get pods -n shop']],
  'small-words': [['kubectl get all the pods', 'kubectl get pods']],
  'copy-where': [
    ['kubectl cp pod.yaml POD', 'kubectl cp pod.yaml POD:/tmp/'],
    ['kubectl cp POD/etc/nginx/nginx.conf .', 'kubectl cp POD:/etc/nginx/nginx.conf nginx.conf'],
    ['kubectl cp POD /etc/hosts hosts', 'kubectl cp POD:/etc/hosts hosts'],
  ],
  'copy-of-whom': [['kubectl cp web:/etc/hosts hosts', 'kubectl cp POD:/etc/hosts hosts']],
  'copy-as': [
    ['kubectl cp POD:/etc/hosts .', 'kubectl cp POD:/etc/hosts hosts'],
    ['kubectl cp pod.yaml POD:', 'kubectl cp pod.yaml POD:/tmp/'],
  ],
  'copy-what': [['kubectl cp pod.yml POD:/tmp/', 'kubectl cp pod.yaml POD:/tmp/']],
  'no-such-namespace': [['kubectl get pods -n shp', 'kubectl get pods -n shop']],
  'kinds-with-space': [['kubectl get pods , svc', 'kubectl get pods,svc']],
  'kind-twice': [['kubectl get pod/web pods', 'kubectl get pod/POD']],
  'all-as-name': [['kubectl delete pods all', 'kubectl delete pods --all']],
  'other-namespace': [['kubectl get deployment cart', 'kubectl get deployment cart -n shop']],
  'other-kind': [['kubectl delete pod web', 'kubectl delete pod POD', 'kubectl delete deployment web']],
  'misspelt-name': [['kubectl drain node1', 'kubectl drain node-1']],
  'nothing-here': [['kubectl get cronjobs', 'kubectl get cronjobs -n shop']],
  'misspelt-image': [
    ['kubectl run page --image=ngnix:1.29 -n shop', 'kubectl set image pod/page -n shop page=nginx:1.29'],
  ],
  'no-history': [['kubectl rollout undo deployment web', 'kubectl rollout history deployment web']],
  'how-many': [
    ['kubectl scale deployment web 4', 'kubectl scale deployment web --replicas=4'],
    ['kubectl scale web 4', 'kubectl scale deployment web --replicas=4'],
  ],
  'port-as-name': [
    ['kubectl expose deployment stuck 80', 'kubectl expose deployment stuck --port=80'],
    [
      'kubectl expose deployment stuck 8080:80',
      'kubectl expose deployment stuck --port=8080 --target-port=80',
    ],
  ],
  'which-port': [['kubectl expose deployment stuck', 'kubectl expose deployment stuck --port=80']],
  'created-again': [
    [
      'kubectl create deployment preview --image=nginx --replicas=2 -n staging',
      'kubectl scale deployment/preview -n staging --replicas=2',
    ],
    ['kubectl create deployment web --image=nginx --replicas=5', 'kubectl scale deployment/web --replicas=5'],
    [
      'kubectl create deployment web --image=redis --replicas=3',
      'kubectl set image deployment/web nginx=redis',
    ],
    ['kubectl run box --image=redis', 'kubectl set image pod/box box=redis'],
  ],
  'single-pod': [
    [
      'kubectl scale deployment box --replicas=3',
      'kubectl create deployment box --image=nginx:1.29 --replicas=3',
    ],
    ['kubectl scale pod box --replicas=3', 'kubectl create deployment box --image=nginx:1.29 --replicas=3'],
  ],
  'gone-name': [['kubectl delete pod nginx', 'kubectl get pods']],
  'exposed-already': [
    ['kubectl expose deployment web --port=80', 'kubectl get service web'],
    ['kubectl expose web', 'kubectl get service web'],
    ['kubectl create service web', 'kubectl get service web'],
  ],
  'not-scalable': [['kubectl scale pod POD --replicas=4', 'kubectl scale deployment web --replicas=4']],
  'needed-flag': [['kubectl autoscale deployment web', 'kubectl autoscale deployment web --max=5']],
  'of-what': [
    ['kubectl get', 'kubectl get pods'],
    ['kubectl delete pod', 'kubectl get pod'],
  ],
  'rollout-what': [
    ['kubectl config get-context', 'kubectl config get-contexts'],
    ['kubectl rollout restrat deployment web', 'kubectl rollout restart deployment web'],
    ['kubectl rollout web', 'kubectl rollout status deployment web'],
  ],
  'which-container': [
    ['kubectl set image deployment/web nginx:1.28', 'kubectl set image deployment/web nginx=nginx:1.28'],
  ],
  'whole-pair': [
    ['kubectl label pod POD tier:front', 'kubectl label pod POD tier=front'],
    ['kubectl taint nodes node-1 a=b', 'kubectl taint nodes node-1 a=b:NoSchedule'],
  ],
  'field-path': [['kubectl explain pod spec', 'kubectl explain pod.spec']],
  'name-everywhere': [['kubectl get pod POD -A', 'kubectl get pod POD']],
  'no-such-file': [
    ['kubectl apply -f pod.yml', 'kubectl apply -f pod.yaml'],
    ['kubectl apply -f blog.yaml', 'ls'],
  ],
  'only-files': [
    ['kubectl create rs -f pod.yaml', 'kubectl create -f pod.yaml'],
    ['kubectl apply -f pod.yaml pod/file created', 'kubectl apply -f pod.yaml'],
  ],
  'no-file-given': [['kubectl apply', 'kubectl apply -f pod.yaml']],
  'wrong-version': [['kubectl apply -f version.yaml', 'kubectl explain deployment']],
  'wrong-value': [
    [
      'kubectl expose deployment stuck --port=80 --type=nodeport',
      'kubectl expose deployment stuck --port=80 --type=NodePort',
    ],
  ],
}

const substitutePodName = (line: string): string => line.replaceAll(/\bPOD\b/g, firstPodName)

test('every hint has an entry in the test table', () => {
  expect(Object.keys(CASES_BY_HINT).sort()).toEqual(HINTS.map(({ name }) => name).sort())
})

const cases = Object.entries(CASES_BY_HINT).flatMap(([name, rows]) =>
  rows.map(([typed, line, alternative]) => ({
    name,
    typed,
    suggestions: alternative === undefined ? [line] : [line, alternative],
  })),
)

test.each(sampleRows(cases, 3))('$name: $typed', ({ name, typed, suggestions }) => {
  const hint = runAndGetHint(substitutePodName(typed))
  const lines = hint?.lines.map(({ line }) => line) ?? []
  expect({ kind: hint?.kind, lines }).toEqual({ kind: name, lines: suggestions.map(substitutePodName) })
  for (const text of [hint?.text, hint?.why]) {
    expect(text?.en).toMatch(/^[^\u4e00-\u9fff]+[.?]$/)
    expect(text?.['zh-CN']).toMatch(/[\u4e00-\u9fff](.|\n)*[。？…]$/)
  }
  for (const line of lines) {
    seek(session, { at: startTime })
    run(substitutePodName(typed), FILES, true)
    // Shells, watches and port forwards keep running.
    expect(run(line, {}, false), line).toBe(
      / -it | port-forward | -w$|^ssh node-\d$|^nano /.test(line) ? null : 0,
    )
  }
})

test('docker-by-image: suggests the container name when given an image name', () => {
  seek(session, { at: startTime })
  run('docker run -d --name cache redis:7', {}, true)
  run('docker stop redis', {}, true)
  const hint = findLatestLineHint(session, null)
  expect(hint?.lines[0]?.line).toBe('docker stop cache')
  expect(run('docker stop cache', {}, false)).toBe(0)
})

/** Correct commands, and commands that fail for a reason that no hint covers. */
const COMMANDS_WITHOUT_HINT = [
  'kubectl get po,svc -A -o wide',
  'k get Pods',
  'get pods -n kube-system',
  'sudo kubectl get nodes',
  'kubectl get pods | grep nothing',
  'kubectl get pod gone-for-good',
  'kubectl get pods -l app=gone',
  'kubectl delete deployment elephant',
  'kubectl drain node-7',
  'kubectl get csr web',
  'kubectl exec POD -- sh -c "exit 1"',
  'kubectl exec POD -- ls /nowhere',
  'kubectl create deployment web --image=nginx:1.27',
  "kubectl annotate pod POD note='你好，世界'",
  'kubectl run front --image=nginx -- deployment web',
  'kubectl auth can-i delete pods --as=ann',
  'kubectl get pods --as=ann',
  'kubectl logs deployment/web -f --tail=5 &',
  'kubectl exec POD -- grep -c nginx /etc/hosts',
  'kubectl exec POD -- echo -n shop',
  'cat nothing.txt',
  'grep web pod.yaml',
  'minikube start',
  'ls -l; cd /tmp',
  'for i in 1 2; do echo $i; done',
  'exit 1',
  'kubectl wait pod POD --for=delete --timeout=1s',
]

test.each([
  ...COMMANDS_WITHOUT_HINT,
  ...Object.entries(HELP_EXAMPLES).flatMap(([name, examples]) =>
    examples.map(([, line]) => `kubectl ${name} ${line}`),
  ),
])('no hint: %s', (line) => {
  expect(runAndGetHint(substitutePodName(line))).toBeNull()
})

test.each([
  'kubectl enable elephant',
  'kubectl add node node-4',
  'kubectl new namespace blog',
  'kubectl build .',
  'kubectl untaint node-1',
  'kubectl remove label box run',
  'kubectl use dev',
  'kubectl explain web',
])('does not guess when the intent is unclear: %s', (line) => {
  expect(runAndGetHint(line)).toBeNull()
})

test.each([
  ['use-context dev', 'config use-context dev'],
  ['switch context dev', 'config use-context dev'],
  ['config use context dev', 'config use-context dev'],
  ['port-forward web 8888:80 &', 'port-forward deployment/web 8888:80 &'],
  ['port-forward deployment web 8888:80 &', 'port-forward deployment/web 8888:80 &'],
  ['port-forward preview 8888:80 -n staging', 'port-forward deployment/preview 8888:80 -n staging'],
  ['port-forward preview 8888:80', 'port-forward deployment/preview 8888:80'],
])('`%s` is corrected to `%s`', (typed, suggested) => {
  expect(runAndGetHint(`kubectl ${typed}`)?.lines.map(({ line }) => line)).toEqual([`kubectl ${suggested}`])
})

test('resolves the Pod name suffix shown in the diagram', () => {
  const pod = substitutePodName('POD')
  expect(runAndGetHint(`kubectl delete pod ${pod.slice(-5)}`)?.lines[0]?.line).toBe(
    `kubectl delete pod ${pod}`,
  )
})

test.each(['delete pod', 'logs'])(
  '`%s` resolves a Pod name without its template hash to the right Pod',
  (verb) => {
    const pods = session.branch.diagram
      .at(session.length)
      .pods.values()
      .filter(({ name }) => /^web-\w+-\w{5}$/.test(name))
    expect(pods.length).toBeGreaterThan(1)
    for (const { name } of pods)
      expect(runAndGetHint(`kubectl ${verb} web-${name.slice(-5)}`)?.lines[0]?.line).toBe(
        `kubectl ${verb} ${name}`,
      )
  },
)

test('the next command clears the hint', () => {
  expect(runAndGetHint('kubctl get pods')?.kind).toBe('misspelt-kubectl')
  run('kubectl get pods', {}, false)
  expect(findLatestLineHint(session, null)).toBeNull()
})

test('the hint for a missing file lists the existing files', () => {
  expect(runAndGetHint('kubectl apply -f blog.yaml')?.text.en).toMatch(
    /^There’s no file blog.yaml. You have .*pod.yaml/,
  )
})

test('the button that deletes a node warns about the consequences', () => {
  expect(runAndGetHint('kubectl delete node-1')?.lines[0]?.text.en).toContain('Its Pods are deleted')
})
