import { describe, expect, test } from 'vitest'
import { Redactor } from './redactor.ts'

const redact = (text: string): string => new Redactor({ texts: [text], objects: [] }).redact(text)
const toRows = (table: string): string[] =>
  table
    .trim()
    .split('\n')
    .map((row) => row.replaceAll('⏎', '\n'))

/** Tokens are assembled, so that secret scanners don't take them for real ones. */
const RANDOM = 'q8ZrT2vLx9Kd4WmB7nYc1HsE5uJa'

/** One text a line. `«…»` marks what must be replaced, and `⏎` is a line break. */
const SECRETS = {
  assignments: String.raw`
password = "«swordfish»"
DB_PASSWORD_PROD=«swordfish»
DB_PASSWORD='«$wordfish»'
password: «$wordfish9»
[db]⏎pass = «sword fish» ; ours⏎port = 5432
db.user=app⏎db.password=«correct horse battery»
export API_TOKEN="«a b»" REGION=eu
PGPASSWORD=«swordfish» psql -h db
sh -c 'PGPASSWORD=«swordfish» psql -h db'
docker run -e "MYSQL_ROOT_PASSWORD=«sword fish»" mysql
SMTP_PASS=«a;b&c(d»
Server=db;User Id=sa;Password=«sword!fish»;Encrypt=true
"host=db password=«swordfish» sslmode=require"
java -Dspring.datasource.password=«swordfish» -jar a.jar
helm install a b --set auth.rootPassword=«swordfish»,replicas=2
//registry.npmjs.org/:_authToken=«swordfish»
jwt:⏎  secret: «swordfish»
{"user":"app","clientSecret":"«swordfish»","port":1}
{ user: app, pwd: «swordfish» }
curl -d "{\"password\":\"«swordfish»\"}" shop
const dbPassword: string = '«swordfish»';
apiKey := "«swordfish»"
'password' => '«swordfish»',
$db['password'] = '«swordfish»';
define('DB_PASSWORD', '«swordfish»');
os.getenv("DB_PASSWORD", "«swordfish»")
process.env.DB_PASSWORD || '«swordfish»'
dataSource.setPassword("«swordfish»");
password: ${'$'}{DB_LOGIN:«swordfish»}
echo ${'$'}{DB_PASSWORD:-«swordfish»}
<password>«swordfish»</password>
<user name="tomcat" password="«swordfish»"/>
PASSWD  = ${'`'}«swordfish»${'`'}
password = «Winter(2024)»
environment:⏎  - DB_PASSWORD=«sword fish»
user=sa;password={«sword;fish»};
数据库密码：«swordfish»
密码: «剑鱼剑鱼»
# The password is «Swordfish7»`,
  'pairs and nested values': `
- name: DB_PASSWORD_PROD⏎  value: «swordfish»
- value: «swordfish»⏎  name: DB_PASSWORD
{"value": "«swordfish»", "name": "DB_PASSWORD"}
<property name="password" value="«swordfish»"/>
<name>db.password</name>⏎<value>«swordfish»</value>
<entry key="db.password">«swordfish»</entry>
variable "db_password" {⏎  type = string⏎  default = "«swordfish»"⏎}
aws ssm put-parameter --name /prod/db/password --value «swordfish»
- name: API_TOKEN⏎  value: >-⏎    «swordfish»
<key>password</key><string>«swordfish»</string>
helm install a b --set env[0].name=DB_PASSWORD --set env[0].value=«swordfish»
password:⏎  value: «swordfish»
apiKeys:⏎  - «sword-f1sh»⏎  - «Marlin22»
tokens: ["«sword-f1sh»"]`,
  'flags and directives': `
app --db-password «swordfish» --port 1
args: ["--token", "«swordfish»"]
args:⏎  - --requirepass⏎  - "«swordfish»"
requirepass «swordfish»
user ann insecure-password «swordfish»
etcdctl put /db/password «swordfish»
ENV DB_PASSWORD «swordfish»
machine example.com login ann password «swordfish»
aws configure set aws_secret_access_key «swordfish»
proxy_set_header X-Api-Key "«swordfish»";
CREATE USER a IDENTIFIED BY '«swordfish»';
mysql -e "ALTER USER a IDENTIFIED WITH mysql_native_password BY '«swordfish»'"
CREATE ROLE a WITH LOGIN PASSWORD '«swordfish»';`,
  'headers and URLs': `
curl -H "X-API-Key: «swordfish»" shop
curl -H 'Authorization: token «swordfish»' shop
curl -H 'Cookie: «session=a1b2c3d4e5»' shop
git clone https://«swordfish»@example.com/a.git
redis://:«sword@fi/sh»@cache:6379/0
curl 'https://example.com/?api_key=«swordfish»&page=2'
jdbc:oracle:thin:scott/«swordfish»@db:1521/x
app:«swordfish»@tcp(db:3306)/app
https://hooks.example.com/services/T01/«0a1b2c3d4e5f6a7b8c9d»`,
  commands: `
kubectl create secret generic db --from-literal=password:«swordfish»
kubectl create secret generic db --from-literal=a:«swordfish»
kubectl create secret generic db --from-litteral=a=«swordfish»
kubectl create secret generic db --from-literal=«swordfish»
kubectl create secret generic db a=«swordfish»
sshpass -p «swordfish» ssh -p 2222 a
mysql -uroot -p«swordfish» shop
command: ["redis-cli", "-a", "«swordfish»", "ping"]
command:⏎  - mongosh⏎  - -p⏎  - «swordfish»
sqlcmd -S db -U sa -P '«swordfish»'
ldapsearch -D cn=admin -w «swordfish»
unknown-client -u ann -p «swordfish»
curl -su ann:«swordfish» shop
smbclient //a/b -U ann%«swordfish»
sqlplus scott/«swordfish»@db
htpasswd -bc auth ann «swordfish»
rabbitmqctl add_user ann «swordfish»
mc alias set s3 http://minio:9000 ann «swordfish»
openssl pkcs12 -export -passout pass:«swordfish»
echo «swordfish» | docker login -u ann --password-stdin
echo 'root:«swordfish»' | chpasswd
echo -n '«swordfish»' > ./password.txt
requests.get(url, auth=("ann", "«swordfish»"))`,
  formats: `
args: ["ann:«swordfish»:1001:100"]
chpasswd:⏎  list: |⏎    ann:«swordfish»
stats auth ann:«swordfish»
user,password⏎ann,«Sw0rdfish»
db:5432:shop:app:«swordfish»
ann:«$apr1$abcdefgh$0123456789abcdefghijkl»
note: «${RANDOM}»
id «${'AKIA'}ABCDEFGHIJKLMNOP»
INSERT INTO users VALUES ('ann', '«Sword#fish42»');
-----BEGIN RSA ${'PRIVATE'} KEY-----⏎«Proc-Type: 4,ENCRYPTED⏎⏎abcd»⏎-----END RSA PRIVATE KEY-----`,
}

describe.each(Object.entries(SECRETS))('%s', (_kind, table) => {
  test.each(toRows(table))('replaces only the secret in %j', (row) => {
    const expected = row.replace(/«.*?»/gs, 'replaced-by-vitrine')
    expect(redact(row.replace(/[«»]/g, ''))).toBe(expected)
    expect(redact(expected)).toBe(expected)
  })
})

const HARMLESS = `
secretName: db-1
existingSecret: db-1
docker service create --secret db-config nginx
helm install a b --set auth.existingErlangSecret=cookie
nginx.ingress.kubernetes.io/auth-secret: basic-auth
secretKeyRef: { name: db, key: oauth2ClientSecret }
secret:⏎  secretName: db1⏎  defaultMode: 0400
imagePullSecrets:⏎  - name: regcred2
- name: DB_PASSWORD⏎  valueFrom:⏎    secretKeyRef: { name: db, key: password }
automountServiceAccountToken: false
topologyKey: topology.k8s.aws/zone-id
DB_PASSWORD_FILE=/run/secrets/db
PASSWORD_MIN_LENGTH=12
TOKEN_URL=https://example.com/token
max_tokens: 4096
PASSWORD=$DB_PASSWORD; TOKEN=$(cat a); SECRET="$db_secret"
password: {{ .Values.password | quote }}
password = var.db_password
password = os.environ["DB_PASSWORD"]
password: <your password>
proxy_pass http://shop;
image: example.com/token:1.2
image: nginx@sha256:0a1b2c3d4e5f6a7b8c9d0a1b2c3d4e5f6a7b8c9d0a1b2c3d4e5f6a7b8c9d0a1b
git clone ssh://git@example.com/a.git
curl http://shop:8080/@ann
kubectl get secret db-password db2 -o jsonpath='{.data.password}'
kubectl create token build-robot2
kubectl create secret generic db --from-file=password=pw --from-file=ssh-privatekey=id_rsa
kubectl create secret tls web --cert=tls.crt --key=tls.key
kubectl patch secret db -p '{"metadata":{"labels":{"a":"b"}}}'
kubectl delete pod shop-79b9cdd4d4-5mdwl
kubeadm token create --print-join-command
docker run -u 1000 -p 8080:80 mysql
mysql -u root -p shop
echo "Enter your password: "; cat /etc/passwd | grep user1
name: dapi-envars-resourcefieldref
vitrine.sim/memory: '60Mi,100Mi@10s'
密码要放在 Secret 卷的文件里面
# The password is stored in a Secret
ssh-ed25519 AAAAC3NzaC1lZDI1NTE5${RANDOM} ann
-----BEGIN CERTIFICATE-----⏎${RANDOM}⏎-----END CERTIFICATE-----`

test.each(toRows(HARMLESS))('keeps %j', (row) => {
  expect(redact(row)).toBe(row)
})

test.each([
  [`token: ${RANDOM.slice(0, 22)}…`, 'token: replaced-by-vitrine…'],
  [`is \`a ${RANDOM.slice(0, 5)}…\``, 'is `a replaced-by-vitrine…`'],
  [`${RANDOM.slice(0, 6)}…${RANDOM.slice(-6)} ago`, 'replaced-by-vitrine…replaced-by-vitrine ago'],
  [RANDOM.slice(8, 18), 'replaced-by-vitrine'],
  ['the queue… is long', 'the queue… is long'],
])('recognizes a value that was shortened or wrapped: %s', (text, expected) => {
  expect(new Redactor({ texts: [`TOKEN=${RANDOM}`], objects: [] }).redactDisplayed(text)).toBe(expected)
})

// A quadratic search would exceed the test's timeout.
test.each(['password ', 'token:\n ', 'mysql -u ', '://a:', 'echo ', 'password="', 'aB3', 'login("a", '])(
  'a text that repeats %j is searched in linear time',
  (unit) => {
    expect(redact(`${unit.repeat(10_000)}\nPASSWORD=swordfish`)).not.toContain('swordfish')
  },
)
